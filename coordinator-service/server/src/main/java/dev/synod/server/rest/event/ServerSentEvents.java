package dev.synod.server.rest.event;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventSize;
import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.StreamReplies;
import dev.synod.server.rest.http.UnreadAnswers;
import dev.synod.service.EventMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Writes events as server-sent events. It caches the newest ones, so that each is written once for all streams. */
final class ServerSentEvents {

    private static final int MOST_BYTES = 4 << 20;

    /** An event with more bytes of data is not copied: each stream that reads slowly would keep its own copy. */
    private static final int LARGE = 16 << 10;

    private final JsonMapper mapper;
    private final UnreadAnswers unread;
    private final EventMapper events;
    private final Map<Place, byte[]> newest = new LinkedHashMap<>();
    private long bytes;

    /** Comparable, because clients can give all their topics one hash code. */
    private record Place(String topic, long sequence) implements Comparable<Place> {

        @Override
        public int compareTo(Place other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : Long.compare(sequence, other.sequence);
        }
    }

    ServerSentEvents(JsonMapper mapper, EventMapper events, UnreadAnswers unread) {
        this.mapper = mapper;
        this.unread = unread;
        this.events = events;
    }

    void write(List<StampedEvent> news, ClientConnection connection, OutputStream client) throws IOException {
        unread.write(connection, EventSize.ofAll(news), () -> {
            for (var event : news) {
                if (event.dataBytes() > LARGE) {
                    spell(event, client);
                } else {
                    client.write(text(event));
                }
            }
        });
    }

    /** The returned array is shared: callers must not change it. */
    private byte[] text(StampedEvent event) throws IOException {
        Place place = new Place(event.topic().text(), event.sequence());
        synchronized (newest) {
            byte[] known = newest.get(place);
            if (known != null) {
                return known;
            }
        }
        var spelled = new ByteArrayOutputStream(1 << 10);
        spell(event, spelled);
        byte[] text = spelled.toByteArray();
        synchronized (newest) {
            if (newest.put(place, text) == null) {
                bytes += text.length;
            }
            var oldest = newest.values().iterator();
            while (bytes > MOST_BYTES && oldest.hasNext()) {
                bytes -= oldest.next().length;
                oldest.remove();
            }
        }
        return text;
    }

    private void spell(StampedEvent event, OutputStream out) throws IOException {
        StreamReplies.write("id: " + event.sequence() + "\nevent: " + event.type(), events.event(event), mapper, out);
    }
}
