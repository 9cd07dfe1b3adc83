package dev.synod.spring.context;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Adds the sending thread's causal context to Kafka records. If a record is forwarded with its old headers, their
 * context is merged in. Created by the Kafka producer.
 */
public final class ContextProducerInterceptor implements ProducerInterceptor<Object, Object> {

    /** Producer setting that contains the {@link ContextHeader}. */
    static final String HEADER = "synod.context.header";

    private Optional<ContextHeader> header = Optional.empty();

    @Override
    public void configure(Map<String, ?> settings) {
        header = Optional.ofNullable((ContextHeader) settings.get(HEADER));
    }

    @Override
    public ProducerRecord<Object, Object> onSend(ProducerRecord<Object, Object> sent) {
        return header.map(known -> CausalContextHolder.current().merge(said(sent.headers(), known)))
                .flatMap(ContextHeader::of)
                .map(text -> telling(sent, text))
                .orElse(sent);
    }

    /** Returns a copy of the record, since the headers of a sent record cannot be changed. */
    private static ProducerRecord<Object, Object> telling(ProducerRecord<Object, Object> sent, String text) {
        var telling = new ProducerRecord<>(
                sent.topic(), sent.partition(), sent.timestamp(), sent.key(), sent.value(), sent.headers());
        telling.headers()
                .remove(ContextHeader.NAME)
                .add(ContextHeader.NAME, text.getBytes(StandardCharsets.UTF_8));
        return telling;
    }

    /** The causal context in a record's headers; empty if there is none. */
    static CausalContext said(Headers headers, ContextHeader header) {
        var said = headers.lastHeader(ContextHeader.NAME);
        return said == null || said.value() == null
                ? CausalContext.EMPTY
                : header.read(new String(said.value(), StandardCharsets.UTF_8));
    }

    /** Abstract in Kafka 3. */
    @Override
    public void onAcknowledgement(@Nullable RecordMetadata metadata, @Nullable Exception failure) {}

    @Override
    public void close() {}
}
