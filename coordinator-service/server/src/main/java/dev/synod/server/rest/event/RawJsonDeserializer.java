package dev.synod.server.rest.event;

import dev.synod.api.event.PublishRequest;
import dev.synod.coordination.Texts;
import dev.synod.service.EventJson;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.util.RawValue;

/**
 * Reads the objects, arrays and numbers of an event's data as JSON text. As Java objects, one megabyte of {@code
 * {"a":0}} would need 30 MB of heap.
 */
public final class RawJsonDeserializer extends ValueDeserializer<Object> {

    /** Adds this deserializer to {@link PublishRequest}, which knows nothing of Jackson. */
    public interface OfEvent {

        @JsonDeserialize(using = RawJsonDeserializer.class)
        @Nullable Object data();
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        var first = parser.currentToken();
        if (!first.isStructStart() && !first.isNumeric()) {
            return first == JsonToken.VALUE_STRING ? parser.getString() : context.readValue(parser, Object.class);
        }
        var text = new StringWriter();
        try (var generator = context.tokenStreamFactory().createGenerator(ObjectWriteContext.empty(), text)) {
            int depth = 0;
            do {
                depth += depthOf(parser.currentToken());
                if (depth > EventJson.DEEPEST) {
                    throw DatabindException.from(parser, "it is nested more than " + EventJson.DEEPEST + " deep");
                }
                copy(parser, generator);
            } while (depth > 0 && parser.nextToken() != null);
        }
        var json = text.toString();
        if (Texts.hasUnpairedSurrogate(json)) {
            throw DatabindException.from(parser, "it contains an unpaired surrogate");
        }
        return new RawValue(json);
    }

    private static int depthOf(JsonToken token) {
        if (token.isStructStart()) {
            return 1;
        }
        return token.isStructEnd() ? -1 : 0;
    }

    /** Copies numbers as text, since a double or another notation could change them. */
    private static void copy(JsonParser parser, JsonGenerator generator) {
        if (parser.currentToken().isNumeric()) {
            parser.getDecimalValue(); // refuses numbers that are out of range
            generator.writeNumber(parser.getString());
        } else {
            generator.copyCurrentEvent(parser);
        }
    }
}
