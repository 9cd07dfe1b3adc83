package dev.synod.server.rest.event;

import dev.synod.coordination.Command;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;

/** Reads the events of a request. A megabyte has room for 300,000 empty ones, which would need 20 MB of heap. */
final class EventArrays {

    private EventArrays() {}

    /** Skips all after the first event that is too many. The request is refused for that one. */
    static <T> List<@Nullable T> read(JsonParser parser, DeserializationContext context, Class<T> type) {
        var events = new ArrayList<@Nullable T>();
        try {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                if (events.size() > Command.MOST_DRAFTS) {
                    parser.skipChildren();
                } else {
                    events.add(parser.hasToken(JsonToken.VALUE_NULL) ? null : context.readValue(parser, type));
                }
            }
        } catch (JacksonException unreadable) {
            var place = new JacksonException.Reference(events, events.size());
            throw DatabindException.wrapWithPath(context, unreadable, place);
        }
        return events;
    }
}
