package dev.synod.spring.listener;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One reader's side of its listener's cursor in the cluster. That cursor holds the unread events, shows the last error,
 * and takes an operator's moves. Each listener has one, also if its position is in a database.
 *
 * <p>A move takes as long as publishing an event. So events that follow each other quickly share one: otherwise two
 * busy publishers would leave the listener behind for good.
 *
 * <p>Each move names the cursor's revision. If an operator has changed the cursor meanwhile, the cluster ignores the
 * move, and this class throws {@link CursorMovedException}.
 */
final class ClusterCursor {

    /** A move that comes later than this after its first event may reach another cluster. */
    private static final Duration RECENT = Duration.ofSeconds(1);

    /** The cluster counts waits in these. */
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(1);

    /** So many events are worth a move at once: the topic counts them as unread, and may refuse new ones. */
    private static final int MANY = 100;

    private final Listener listener;
    private final ListenerDependencies dependencies;
    private final SynodClient client;
    private final Timers timers;

    /** That of the reader's lead. A later one may be open in another cluster, whose events the reader has not read. */
    private final Optional<String> session;

    /** The cursor as of the revision that the reader follows; empty while an operator's move waits for the reader. */
    private Optional<Cursor> followed = Optional.empty();

    /** The last event that the reader has handled, if it has not told the cluster. It does not handle it again. */
    private OptionalLong untold = OptionalLong.empty();

    /** When the work began for the first event since the last attempt to tell. */
    private OptionalLong batchStart = OptionalLong.empty();

    private long toldAt;

    /** Of the last answer; 0 if there was no cursor. */
    private long seenRevision;

    private volatile long lastOfTopic;

    ClusterCursor(Listener listener, ListenerDependencies dependencies) {
        this.listener = listener;
        this.dependencies = dependencies;
        client = dependencies.client();
        timers = dependencies.timers();
        session = dependencies.session().session();
        toldAt = timers.nanos() - dependencies.commitInterval().toNanos();
    }

    /** Asks the cluster for the cursor. */
    Optional<Cursor> find() {
        var found = client.cursor(listener.topic(), listener.name());
        seenRevision = 0;
        found.ifPresent(this::note);
        return found;
    }

    private void note(Cursor cursor) {
        seenRevision = cursor.revision();
        lastOfTopic = cursor.sequence() + cursor.lag();
    }

    /** Asks the cluster whether somebody has moved, deleted or created the cursor since the last answer. */
    boolean hasChanged() {
        long before = seenRevision;
        find();
        return seenRevision != before;
    }

    /** Returns where the reader goes on if this is its only cursor. From now on it can report errors. */
    long resume(Cursor cursor) {
        note(cursor);
        boolean keepsOwn = cursor.pending()
                .map(Cursor.Pending.forward::equals)
                .orElse(followed.filter(known -> known.revision() == cursor.revision()).isPresent());
        if (!keepsOwn) {
            untold = OptionalLong.empty();
        }
        // Any request with the new revision confirms the operator's move, also a report that the database is down.
        followed = Optional.of(cursor).filter(stands -> stands.pending().isEmpty());
        return Math.max(cursor.sequence(), untold.orElse(0));
    }

    /** Tells where the reader goes on, once its own store has that too. This confirms an operator's move. */
    void confirm(Cursor cursor, long passed) {
        var store = dependencies.cursorStore();
        if (passed != cursor.sequence()
                || cursor.pending().isPresent()
                || cursor.holds() != listener.holds()
                || !cursor.store().equals(Optional.of(store))) {
            requireSameCluster();
            var request = listener.cursorAt(passed, cursor.revision(), Optional.of(store), Optional.empty());
            tell(request, passed < cursor.sequence());
        }
    }

    /** Called before the work for an event, when the reader has just checked its lead. */
    void beforeWork(Runnable flush) {
        if (batchStart.isPresent() && since(batchStart.getAsLong()).compareTo(dependencies.commitInterval()) >= 0) {
            flush.run();
        }
        if (batchStart.isEmpty()) {
            batchStart = OptionalLong.of(timers.nanos());
        }
    }

    void passed(long sequence) {
        untold = OptionalLong.of(sequence);
    }

    /** How long the next move may be put off: zero if it is due, and empty if there is nothing to tell. */
    Optional<Duration> untilDue() {
        if (untold.isEmpty() && followed.flatMap(Cursor::error).isEmpty()) {
            return Optional.empty();
        }
        var left = dependencies.commitInterval().minus(since(toldAt));
        boolean areMany = untold.orElse(0) - followed.map(Cursor::sequence).orElse(0L) >= MANY;
        return Optional.of(areMany || left.compareTo(SHORTEST_WAIT) < 0 ? Duration.ZERO : left);
    }

    /** Tells the moves that were put off, with this error or without any. */
    void flush(Optional<CursorRequest.Failure> error) {
        var start = batchStart;
        batchStart = OptionalLong.empty();
        if (followed.isEmpty() || (error.isEmpty() && untilDue().isEmpty())) {
            return;
        }
        if (untold.isPresent() && (start.isEmpty() || since(start.getAsLong()).compareTo(RECENT) > 0)) {
            requireSameCluster();
        }
        var known = followed.get();
        tell(listener.cursorAt(untold.orElse(known.sequence()), known.revision(), Optional.empty(), error), false);
    }

    boolean hasUntold() {
        return untold.isPresent();
    }

    long revision() {
        return followed.orElseThrow().revision();
    }

    /** The topic's last event, as of the last answer. Any thread may call this. */
    long lastOfTopic() {
        return lastOfTopic;
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(timers.nanos() - nanos);
    }

    /** A move names no session. A new cluster refuses the keep-alive, and the answer of a restored one ends it. */
    private void requireSameCluster() {
        session.ifPresent(client::keepAlive);
        if (session.isEmpty() || !session.equals(dependencies.session().session())) {
            throw new SynodException.Unavailable("the session has ended");
        }
    }

    private void tell(CursorRequest request, boolean rewinds) {
        Cursor stands;
        try {
            stands = client.putCursor(listener.topic(), listener.name(), request, rewinds);
        } catch (SynodException.Refused refused) {
            throw refused.type() == ProblemType.NO_SUCH_CONSUMER ? new CursorMovedException() : refused;
        }
        if (!request.revision().equals(Optional.of(stands.revision()))) {
            throw new CursorMovedException();
        }
        note(stands);
        followed = Optional.of(stands);
        untold = OptionalLong.empty();
        batchStart = OptionalLong.empty();
        toldAt = timers.nanos();
    }

    /** Thrown if an operator has moved or deleted the cursor. The reader takes it again at once. */
    static final class CursorMovedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        CursorMovedException() {
            super("an operator has changed its cursor");
        }
    }
}
