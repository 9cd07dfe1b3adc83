package dev.synod.spring.listener;

import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores cursors in the cluster. A cursor only moves forward, and only after the work. If the process dies in between,
 * its successor processes the events again.
 *
 * <p>A move takes as long as publishing an event. So events that follow each other quickly share one: otherwise two
 * busy publishers would leave the listener behind for good.
 */
final class ClusterCursor implements CausalCursor {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterCursor.class);

    /** A move that comes later than this after its first event may reach another cluster. */
    private static final Duration RECENT = Duration.ofSeconds(1);

    private final SynodClient client;
    private final SynodSession session;
    private final Timers timers;
    private final Duration interval;

    /** Events that the reader has handled, but not yet reported to the cluster. It does not handle them again. */
    private final Map<Place, Long> untold = new ConcurrentHashMap<>();

    /** What the cluster had last for each running reader. It deletes a cursor with its topic. */
    private final Map<Place, Long> stored = new ConcurrentHashMap<>();

    /** When the work began for the first event since the last attempt to report. */
    private final Map<Place, Long> batchStarts = new ConcurrentHashMap<>();

    ClusterCursor(SynodClient client, SynodSession session, Timers timers, Duration interval) {
        this.client = client;
        this.session = session;
        this.timers = timers;
        this.interval = interval;
    }

    private record Place(String topic, String name) {

        Place(Reader reader) {
            this(reader.topic(), reader.name());
        }
    }

    @Override
    public OptionalLong take(Reader reader) {
        var place = new Place(reader);
        var done = untold.get(place);
        if (done != null) {
            requireSameCluster();
            return OptionalLong.of(tell(reader, done));
        }
        var found = client.cursor(reader.topic(), reader.name());
        if (found.isPresent()) {
            stored.put(place, found.get().sequence());
            return OptionalLong.of(found.get().sequence());
        }
        var last = stored.get(place);
        if (last == null) {
            return OptionalLong.empty();
        }
        // To begin as a new listener would skip events, or repeat those of the archive.
        requireSameCluster();
        long stands = tell(reader, last);
        LOG.warn(
                "the cursor of listener {} was deleted, perhaps with its topic {}. It is set to {} again",
                reader.name(), reader.topic(), stands);
        return OptionalLong.of(stands);
    }

    @Override
    public void begin(Reader reader, long sequence) {
        tell(reader, sequence);
    }

    @Override
    public void move(Reader reader, long sequence, Runnable work) {
        var place = new Place(reader);
        var start = batchStarts.get(place);
        // Before the work, when the reader has just checked its lead.
        if (start != null && Duration.ofNanos(timers.nanos() - start).compareTo(interval) >= 0) {
            flush(reader);
        }
        batchStarts.computeIfAbsent(place, first -> timers.nanos());
        work.run();
        untold.put(place, sequence);
    }

    @Override
    public void release(Reader reader) {
        untold.remove(new Place(reader));
        stored.remove(new Place(reader));
        batchStarts.remove(new Place(reader));
    }

    @Override
    public void flush(Reader reader) {
        var place = new Place(reader);
        var done = untold.get(place);
        var start = batchStarts.remove(place);
        if (start != null && done != null) {
            if (timers.nanos() - start > RECENT.toNanos()) {
                requireSameCluster();
            }
            tell(reader, done);
        }
    }

    /** A move names no session. A new cluster refuses the keep-alive, and the answer of a restored one ends it. */
    private void requireSameCluster() {
        var before = session.session();
        before.ifPresent(client::keepAlive);
        if (before.isEmpty() || !before.equals(session.session())) {
            throw new SynodException.Unavailable("the session has ended");
        }
    }

    private long tell(Reader reader, long sequence) {
        var stands = client.moveCursor(reader.topic(), reader.name(), sequence).sequence();
        untold.remove(new Place(reader));
        stored.put(new Place(reader), stands);
        return stands;
    }
}
