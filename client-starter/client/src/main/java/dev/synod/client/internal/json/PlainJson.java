package dev.synod.client.internal.json;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/** Reads and writes JSON as plain values: maps, lists, texts, numbers, booleans and null. */
public final class PlainJson {

    /** No table of names: publishers choose them, and names that collide there would make reads fail. */
    private static final JsonFactory FACTORY = JsonFactory.builder().disable(CANONICALIZE_PROPERTY_NAMES).build();

    private PlainJson() {}

    /**
     * Reads one value. A number with a fraction or an exponent is a {@link BigDecimal}.
     *
     * @throws JacksonException if the text is anything else
     */
    public static @Nullable Object read(String json) {
        try (var in = FACTORY.createParser(ObjectReadContext.empty(), json)) {
            if (in.nextToken() == null) {
                throw new StreamReadException(in, "no JSON value");
            }
            var value = value(in);
            if (in.nextToken() != null) {
                throw new StreamReadException(in, "more than one JSON value");
            }
            return value;
        }
    }

    private static @Nullable Object value(JsonParser in) {
        return switch (in.currentToken()) {
            case START_OBJECT -> fields(in);
            case START_ARRAY -> elements(in);
            case VALUE_STRING -> in.getString();
            case VALUE_NUMBER_INT -> in.getNumberValue();
            case VALUE_NUMBER_FLOAT -> in.getDecimalValue();
            case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
            default -> null;
        };
    }

    private static Map<String, @Nullable Object> fields(JsonParser in) {
        var fields = new LinkedHashMap<String, @Nullable Object>();
        for (var name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            fields.put(name, value(in));
        }
        return fields;
    }

    private static List<@Nullable Object> elements(JsonParser in) {
        var elements = new ArrayList<@Nullable Object>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value(in));
        }
        return elements;
    }

    /**
     * Writes a value. A {@link RawValue} in it is copied, and any other object is written by Jackson's mapper.
     *
     * @throws JacksonException if it cannot be written
     */
    public static String write(@Nullable Object value) {
        var json = new StringWriter();
        try (var out = FACTORY.createGenerator(ObjectWriteContext.empty(), json)) {
            write(value, out);
        }
        return json.toString();
    }

    private static void write(@Nullable Object value, JsonGenerator out) {
        if (value == null) {
            out.writeNull();
        } else if (value instanceof String text) {
            out.writeString(text);
        } else if (isLiteral(value)) {
            out.writeRawValue(value.toString());
        } else if (value instanceof RawValue raw && raw.rawValue() instanceof String json) {
            out.writeRawValue(json);
        } else if (value instanceof List<?> elements) {
            out.writeStartArray();
            elements.forEach(element -> write(element, out));
            out.writeEndArray();
        } else if (value instanceof Map<?, ?> fields && hasNames(fields)) {
            out.writeStartObject();
            fields.forEach((name, field) -> write(field, out.writeName((String) name)));
            out.writeEndObject();
        } else {
            // Only without the starter, which writes the data of an event with the application's mapper.
            out.writeRawValue(JsonMapper.shared().writeValueAsString(value));
        }
    }

    private static boolean isLiteral(Object value) {
        return value instanceof Long
                || value instanceof Integer
                || value instanceof Boolean
                || value instanceof BigDecimal
                || value instanceof BigInteger;
    }

    private static boolean hasNames(Map<?, ?> fields) {
        for (var name : fields.keySet()) {
            if (!(name instanceof String)) {
                return false;
            }
        }
        return true;
    }
}
