package dev.synod.server.rest.event;

import dev.synod.coordination.EventContent;
import dev.synod.coordination.StampedEvent;
import dev.synod.server.rest.http.RawJson;
import dev.synod.service.EventJson;
import dev.synod.service.EventMapper;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes the data of events with Jackson. Data that is JSON already stays unchanged. */
public record JacksonEventJson(JsonMapper mapper) implements EventJson {

    @Override
    public byte[] write(@Nullable Object data) {
        try {
            return mapper.writeValueAsBytes(data);
        } catch (JacksonException unwritable) {
            throw new IllegalArgumentException(unwritable);
        }
    }

    @Override
    public Object read(byte[] json) {
        return new RawJson(json);
    }

    @Override
    public Object show(Object data) {
        return data;
    }

    /**
     * The content of an event as JSON text, for the archive. It never has the character 0, which PostgreSQL refuses:
     * JSON has none, but a peer may pass on other bytes, and the archive would try for ever to store them.
     */
    public String text(StampedEvent event) {
        return event.content() instanceof EventContent.Json own
                ? own.toString().replace("\0", "")
                : mapper.writeValueAsString(new EventMapper(this).data(event));
    }
}
