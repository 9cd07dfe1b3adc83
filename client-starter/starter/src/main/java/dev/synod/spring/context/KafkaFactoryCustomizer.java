package dev.synod.spring.context;

import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.spring.internal.call.PhasedLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.kafka.config.AbstractKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.RoutingKafkaTemplate;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.CompositeBatchInterceptor;
import org.springframework.kafka.listener.CompositeRecordInterceptor;
import org.springframework.kafka.listener.RecordInterceptor;

/**
 * Adds an interceptor to the application's Kafka producer and listener factories. The interceptors are not beans:
 * Spring Boot uses only a single interceptor bean, so the application's own would be ignored.
 *
 * <p>An interceptor that the application sets on a listener container replaces that of the factory. So containers get
 * ours too: beans when they are created, and those of {@code @KafkaListener} methods before they start. A container
 * that is registered later has only what its factory and the application give it.
 *
 * <p>{@code synod.client.context.hosts} does not apply here, since a record does not have its sender's address; the
 * brokers decide who may write to a topic. So this needs {@code synod.client.context.kafka=true}.
 */
final class KafkaFactoryCustomizer extends PhasedLifecycle implements BeanPostProcessor {

    private final ObjectProvider<ContextHeader> header;
    private final ObjectProvider<KafkaListenerEndpointRegistry> registries;

    KafkaFactoryCustomizer(
            ObjectProvider<ContextHeader> header, ObjectProvider<KafkaListenerEndpointRegistry> registries) {
        super(Integer.MIN_VALUE);
        this.header = header;
        this.registries = registries;
    }

    @Override
    protected void begin() {
        for (var registry : registries) {
            for (var container : registry.getListenerContainers()) {
                if (container instanceof AbstractMessageListenerContainer<?, ?> intercepted) {
                    hear(intercepted);
                }
            }
        }
    }

    @Override
    protected void end() {
        // The interceptors hold nothing that must be closed.
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof DefaultKafkaProducerFactory<?, ?> producers) {
            tell(producers);
        } else if (bean instanceof KafkaTemplate<?, ?> template
                && !(template instanceof RoutingKafkaTemplate) // it has no single factory
                && !(template instanceof ScopedObject) // its target comes here when its scope has begun
                && template.getProducerFactory() instanceof DefaultKafkaProducerFactory<?, ?> own) {
            tell(own); // it may be no bean
        } else if (bean instanceof AbstractKafkaListenerContainerFactory<?, ?, ?> listeners) {
            hear(listeners);
        } else if (bean instanceof AbstractMessageListenerContainer<?, ?> container) {
            hear(container);
        }
        return bean;
    }

    private void tell(DefaultKafkaProducerFactory<?, ?> producers) {
        var key = ProducerConfig.INTERCEPTOR_CLASSES_CONFIG;
        var theirs = producers.getConfigurationProperties().getOrDefault(key, List.of());
        var all = new ArrayList<Object>((List<?>) ConfigDef.parseType(key, theirs, ConfigDef.Type.LIST));
        if (!all.contains(ContextProducerInterceptor.class)) { // a copy of another factory has it
            all.add(ContextProducerInterceptor.class);
        }
        producers.updateConfigs(Map.of(key, all, ContextProducerInterceptor.HEADER, header.getObject()));
    }

    private <K, V> void hear(AbstractKafkaListenerContainerFactory<?, K, V> listeners) {
        listeners.setRecordInterceptor(beforeRecords(field(listeners, "recordInterceptor")));
        listeners.setBatchInterceptor(beforeBatches(field(listeners, "batchInterceptor")));
    }

    /** A composite does not tell what it contains, so ours may be in it twice. The second sets the same context. */
    private <K, V> void hear(AbstractMessageListenerContainer<K, V> container) {
        container.setRecordInterceptor(beforeRecords(field(container, "recordInterceptor")));
        container.setBatchInterceptor(beforeBatches(field(container, "batchInterceptor")));
    }

    /** Spring Kafka 3.3 has no public getters for its interceptors. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T> @Nullable T field(Object owner, String name) {
        return (T) new DirectFieldAccessor(owner).getPropertyValue(name);
    }

    /** Ours runs before the application's interceptors, so that they have the record's context. */
    @SuppressWarnings("unchecked") // generic varargs, which only the composite interceptor reads
    private <K, V> RecordInterceptor<K, V> beforeRecords(@Nullable RecordInterceptor<K, V> theirs) {
        var ours = new ContextListenerInterceptor<K, V>(header.getObject());
        return theirs == null || theirs instanceof ContextListenerInterceptor
                ? ours
                : new CompositeRecordInterceptor<>(ours, theirs);
    }

    @SuppressWarnings("unchecked") // as above
    private <K, V> BatchInterceptor<K, V> beforeBatches(@Nullable BatchInterceptor<K, V> theirs) {
        var ours = new ContextListenerInterceptor<K, V>(header.getObject());
        return theirs == null || theirs instanceof ContextListenerInterceptor
                ? ours
                : new CompositeBatchInterceptor<>(ours, theirs);
    }

    /**
     * Sets the causal context of a listener's thread to that of the record, or of all records of a batch. What the
     * listener learns stays available to other interceptors and to the error handler.
     */
    static final class ContextListenerInterceptor<K, V> implements RecordInterceptor<K, V>, BatchInterceptor<K, V> {

        private final ContextHeader header;

        ContextListenerInterceptor(ContextHeader header) {
            this.header = header;
        }

        @Override
        public ConsumerRecord<K, V> intercept(ConsumerRecord<K, V> heard, Consumer<K, V> consumer) {
            CausalContextHolder.replace(ContextProducerInterceptor.said(heard.headers(), header));
            return heard;
        }

        @Override
        public ConsumerRecords<K, V> intercept(ConsumerRecords<K, V> batch, Consumer<K, V> consumer) {
            var known = CausalContext.EMPTY;
            for (var heard : batch) {
                known = known.merge(ContextProducerInterceptor.said(heard.headers(), header));
            }
            CausalContextHolder.replace(known);
            return batch;
        }

        /** Called when all polled records have been handled. */
        @Override
        public void clearThreadState(Consumer<?, ?> consumer) {
            CausalContextHolder.replace(CausalContext.EMPTY);
        }
    }
}
