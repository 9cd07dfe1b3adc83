package dev.synod.spring.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.synod.client.internal.json.PlainJson;
import java.lang.reflect.Type;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

/** Writes and reads the data of events with a mapper of Jackson 2. Loaded only if that is on the class path. */
final class Jackson2Json implements ApplicationJson {

    private final ObjectWriter writer;
    private final ObjectReader reader;

    private Jackson2Json(ObjectMapper mapper) {
        writer = mapper.writer().without(SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRAP_ROOT_VALUE);
        reader = mapper.reader().without(DeserializationFeature.UNWRAP_ROOT_VALUE).with(forEvents(mapper.getFactory()));
    }

    /** With the application's mapper; empty if it has none for JSON. */
    static Optional<ApplicationJson> in(BeanFactory beans) {
        return Optional.ofNullable(beans.getBeanProvider(ObjectMapper.class).getIfAvailable())
                .filter(mapper -> JsonFactory.FORMAT_NAME_JSON.equals(mapper.getFactory().getFormatName()))
                .map(Jackson2Json::new);
    }

    /** Publishers choose the field names: in the mapper's own table, names that collide would fail other reads too. */
    private static JsonFactory forEvents(JsonFactory own) {
        var limits = own.streamReadConstraints();
        long digits = limits.getMaxNumberLength() + Jackson3Json.MOST_DIGITS_OF_EXPONENT;
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .streamReadConstraints(limits.rebuild()
                        .maxNumberLength((int) Math.min(Integer.MAX_VALUE, digits))
                        .build())
                .build()
                .setCodec(own.getCodec());
    }

    @Override
    public String write(Object data) {
        try {
            return writer.writeValueAsString(data);
        } catch (JsonProcessingException unwritable) {
            throw new IllegalArgumentException(unwritable.getOriginalMessage(), unwritable);
        }
    }

    @Override
    public @Nullable Object convert(@Nullable Object data, Type type) {
        return read(reader, data, type);
    }

    @Override
    public @Nullable Object convertStrictly(@Nullable Object data, Type type) {
        return read(reader.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), data, type);
    }

    private static @Nullable Object read(ObjectReader untyped, @Nullable Object data, Type type) {
        try {
            return untyped.forType(untyped.getTypeFactory().constructType(type)).readValue(PlainJson.write(data));
        } catch (JsonProcessingException unlike) {
            throw new IllegalArgumentException(unlike.getOriginalMessage(), unlike);
        }
    }
}
