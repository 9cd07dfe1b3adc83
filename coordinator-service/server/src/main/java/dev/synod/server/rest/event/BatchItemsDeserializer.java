package dev.synod.server.rest.event;

import dev.synod.api.event.BatchRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;

/** Reads the events of a source's batch, but not more than a request may have: see {@link EventArrays}. */
public final class BatchItemsDeserializer extends ValueDeserializer<Object> {

    /** Adds this deserializer to {@link BatchRequest}. */
    public interface OfBatch {

        @JsonDeserialize(contentUsing = BatchItemsDeserializer.class)
        Optional<List<BatchRequest.@Nullable Item>> events();
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        return parser.hasToken(JsonToken.START_ARRAY)
                ? EventArrays.read(parser, context, BatchRequest.Item.class)
                : context.handleUnexpectedToken(List.class, parser);
    }
}
