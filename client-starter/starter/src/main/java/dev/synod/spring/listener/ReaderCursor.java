package dev.synod.spring.listener;

import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.client.internal.TopicBounds;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.listener.CausalCursor.Reader;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The position of one reader: in the cluster, and in the application's own store if it has one. That store then
 * decides, and the cursor in the cluster follows it. So the cluster keeps at least the events that are unread.
 *
 * <p>There are two exceptions, in which the store follows the cluster: an operator's move, and a switch of the store.
 */
final class ReaderCursor {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerLoop.class);

    private final Listener listener;
    private final Reader reader;
    private final ListenerDependencies dependencies;
    private final FirstCursor first;
    private final ClusterCursor cluster;
    private final BooleanSupplier goesOn;

    /** Empty also until the cursor is taken. */
    private Optional<CausalCursor> store = Optional.empty();

    /** Stays until the cursor is changed: it is still wrong when the topic has grown past it. */
    private @Nullable CursorBeyondTopicException beyondTopic;

    ReaderCursor(
            Listener listener,
            Reader reader,
            FirstCursor first,
            ListenerDependencies dependencies,
            BooleanSupplier goesOn) {
        this.listener = listener;
        this.reader = reader;
        this.first = first;
        this.dependencies = dependencies;
        this.goesOn = goesOn;
        cluster = new ClusterCursor(listener, dependencies);
    }

    /** Takes the cursor over, and returns the last processed sequence. */
    long take() {
        store = dependencies.store();
        var cursor = first.orCreate(cluster.find(), goesOn);
        long inCluster = cluster.resume(cursor);
        long passed = store.map(own -> takeOwn(own, cursor)).orElseGet(() -> takeFormer(cursor, inCluster));
        cluster.confirm(cursor, passed);
        if (cursor.pending().isPresent()) {
            LOG.info("listener {} goes on at event {} of {}: an operator has moved its cursor",
                    reader.name(), passed + 1, reader.topic());
        }
        return passed;
    }

    /** If the process dies before it has confirmed a move, its successor does the same, with no event in between. */
    private long takeOwn(CausalCursor own, Cursor cursor) {
        var kept = own.take(reader);
        if (kept.isEmpty()) {
            // If the store had the cursor once, it has been emptied, and lacks the work of all events.
            boolean repeats = listener.from() == From.EARLIEST
                    && !dependencies.isStoreCleaned()
                    && isIn(Cursor.Store.database, cursor)
                    && cursor.pending().isEmpty();
            long start = repeats ? Math.min(cursor.sequence(), bounds().earliest()) : cursor.sequence();
            own.begin(reader, start);
            return start;
        }
        // Otherwise a store that is behind the cluster was set back, and has lost the work of those events too.
        boolean mayLead = cursor.pending().isPresent() || !isIn(Cursor.Store.database, cursor);
        long passed = isRewound(cursor) ? cursor.sequence()
                : mayLead ? Math.max(kept.getAsLong(), cursor.sequence()) : kept.getAsLong();
        if (passed != kept.getAsLong()) {
            own.moveTo(reader, passed);
        }
        requireInTopic(passed);
        return passed;
    }

    /** After a switch from the database to the cluster, the row may be ahead of the cursor that followed it. */
    private long takeFormer(Cursor cursor, long inCluster) {
        if (isIn(Cursor.Store.cluster, cursor) || isRewound(cursor)) {
            return inCluster;
        }
        var kept = dependencies.formerStore()
                .filter(former -> former.listeners(reader.topic()).contains(reader.name()))
                .map(former -> former.take(reader))
                .orElse(OptionalLong.empty());
        kept.ifPresent(this::requireInTopic);
        return Math.max(inCluster, kept.orElse(0));
    }

    private TopicBounds bounds() {
        return new TopicBounds(dependencies.events(), listener.topic());
    }

    private static boolean isIn(Cursor.Store store, Cursor cursor) {
        return cursor.store().equals(Optional.of(store));
    }

    private static boolean isRewound(Cursor cursor) {
        return cursor.pending().equals(Optional.of(Cursor.Pending.rewind));
    }

    /** A row that was written by hand, or in another cluster with the same positions, may be beyond the topic. */
    private void requireInTopic(long passed) {
        if (beyondTopic == null || beyondTopic.passed() != passed) {
            beyondTopic = passed <= cluster.lastOfTopic() || bounds().hasReached(passed)
                    ? null
                    : new CursorBeyondTopicException(listener.topic(), passed, cluster.lastOfTopic());
        }
        if (beyondTopic != null) {
            throw beyondTopic;
        }
    }

    /** Runs the work for an event, and moves the cursor from {@code after} past it. */
    void move(long after, long sequence, Runnable work) {
        cluster.beforeWork(this::flush);
        store.filter(own -> dependencies.isStoreCleaned() && own.take(reader).isEmpty())
                .ifPresent(own -> own.begin(reader, after));
        var step = new CausalCursor.Step(after, sequence);
        store.ifPresentOrElse(own -> own.move(reader, step, listener.method().declared(), work), work);
        cluster.passed(sequence);
    }

    /** Moves the cursor past events that have been deleted, up to this sequence. */
    void skip(long sequence) {
        cluster.beforeWork(this::flush);
        store.ifPresent(own -> own.skip(reader, sequence));
        cluster.passed(sequence);
    }

    /** Throws if the store does not work, or has another reader. Then the event is not to blame for a failure. */
    void requireStore() {
        store.ifPresent(own -> own.take(reader));
    }

    boolean isTransactional() {
        return store.filter(CausalCursor::isTransactional).isPresent();
    }

    /** Stores the moves that are due, and clears an error. Returns how long the reader may wait until the next. */
    Optional<Duration> flushIfDue() {
        if (cluster.untilDue().filter(Duration::isZero).isPresent()) {
            tell(Optional.empty());
        }
        return cluster.untilDue();
    }

    /** Stores the moves that were put off. */
    void flush() {
        if (cluster.hasUntold()) {
            tell(Optional.empty());
        }
    }

    /** Stores the moves that were put off, and shows the error to operators. */
    void report(CursorRequest.Failure error) {
        tell(Optional.of(error));
    }

    private void tell(Optional<CursorRequest.Failure> error) {
        store.ifPresent(own -> own.flush(reader));
        cluster.flush(error);
    }

    /** Asks the cluster whether an operator has moved, deleted or created the cursor. */
    boolean hasChanged() {
        return cluster.hasChanged();
    }

    /** Changes with each move of an operator. */
    long revision() {
        return cluster.revision();
    }

    /** The topic's last event, as of the last answer. Any thread may call this. */
    long lastOfTopic() {
        return cluster.lastOfTopic();
    }

    void release() {
        store.ifPresent(own -> own.release(reader));
    }
}
