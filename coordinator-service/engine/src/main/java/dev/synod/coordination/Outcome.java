package dev.synod.coordination;

import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of a command, the same on every node. A refusal is an outcome too, and changes nothing, with these
 * exceptions: {@link LockUnavailable} and {@link LocksUnavailable} can mean that a waiting hold has left the queue,
 * {@link QuotaReached} that a lock with very many holders was taken from some of them, and {@link NameInUse} is stored.
 * A refused {@link Command.AcquireTimed} uses up its name, and any request for a lock ends a hold whose time is over.
 * A refused publish may have made old keys and events give way.
 */
public sealed interface Outcome {

    record SessionOpened(SessionView session) implements Outcome {}

    /** The command succeeded, or there was nothing to do. */
    record Done() implements Outcome {}

    record Held(HoldView hold) implements Outcome {}

    record Waits(HoldView hold) implements Outcome {}

    /** The most holders of one lock that an outcome lists. */
    int MOST_HOLDERS = 100;

    /**
     * The lock is not free, and the hold does not wait.
     *
     * @param holders the first {@link #MOST_HOLDERS}
     * @param withheld the whole lock delay if one is running; only a node's clock knows how much of it is left
     */
    record LockUnavailable(List<HoldView> holders, int queueLength, Optional<Duration> withheld) implements Outcome {}

    /**
     * The request names an existing hold or candidate, but differs from the request that created it. Or the lock is in
     * use in a mode that does not mix with that of the request.
     *
     * @param detail a sentence that names the difference
     * @param permits the number of permits with which the lock is in use; empty in all other cases
     */
    record Conflict(String detail, Optional<Integer> permits) implements Outcome {

        public Conflict(String detail) {
            this(detail, Optional.empty());
        }
    }

    /** The session has already released a hold with this name, or lost it. */
    record HoldReleased() implements Outcome {}

    record NoSuchSession(SessionId session) implements Outcome {}

    record SessionEnded(SessionId session, Position endedPosition) implements Outcome {}

    /** The session is open only because the backup had it: its holds stay taken for one time to live. */
    record SessionOfBackup(SessionId session) implements Outcome {}

    /** The session is not open. It either never existed, or ended so long ago that this is no longer stored. */
    record SessionForgotten(SessionId session) implements Outcome {}

    /**
     * The request would end something in a session that its caller did not open.
     *
     * @param owner the caller that did; empty if the instance that opened it knew no callers
     */
    record NotOwner(SessionId session, Optional<String> owner) implements Outcome {}

    /**
     * The token in the request is not current.
     *
     * @param current the largest token of the lock's current holders; empty if there are none
     */
    record StaleToken(Optional<FencingToken> current) implements Outcome {}

    record KeyReused(String key) implements Outcome {}

    /**
     * A limit of the replicated state is reached.
     *
     * @param what a sentence that names the limit
     */
    record QuotaReached(String what) implements Outcome {}

    record Entered(CandidateView candidate) implements Outcome {}

    record NoSuchCandidate() implements Outcome {}

    record Transferred(ElectionView election) implements Outcome {}

    record ManyHeld(MultiHoldView hold) implements Outcome {}

    record ManyWaits(MultiHoldView hold) implements Outcome {}

    /**
     * Not all of the locks are free, and the hold does not wait.
     *
     * @param locks the locks that are not free, sorted by name
     */
    record LocksUnavailable(List<Occupied> locks) implements Outcome {

        /**
         * A lock that is held, or that others wait for, or that has a lock delay.
         *
         * @param holders the first {@link #MOST_HOLDERS}
         * @param withheld the whole lock delay if one is running
         */
        public record Occupied(LockName lock, List<HoldView> holders, int queueLength, Optional<Duration> withheld) {}
    }

    /** The run that the request claimed or finished. */
    record RunFound(RunView run) implements Outcome {}

    /**
     * The run cannot be claimed or finished: another session has it, it is finished, it has no attempts left, or it was
     * finished with another outcome. Or another run of the job is claimed, and they must not overlap.
     *
     * @param run the run that is in the way; empty if the firing is older than the stored runs of the job
     */
    record AlreadyClaimed(Optional<RunView> run) implements Outcome {}

    /** The job is paused. A claim is refused with it; a request to pause the job has succeeded. */
    record JobPaused(PauseView pause) implements Outcome {}

    /** The request waits, or has begun a run already if the command was repeated. */
    record RunRequested(RequestView request) implements Outcome {}

    record NoSuchRun() implements Outcome {}

    /** Another open session means something else by a name. The command's uses are stored, each granted or refused. */
    record NameInUse(NameUse.Conflict conflict) implements Outcome {}

    /** What is stored for those of the reported keys that the session owns. */
    record KeysReported(List<KeyFiringView> firings) implements Outcome {}

    /** The published events, in the given order. */
    record Published(List<StampedEvent> events) implements Outcome {}

    /** A cause in the request is not stored, and the session's clock does not include it. */
    record NoSuchEvent(EventId event) implements Outcome {}

    /**
     * The causal context in the request cannot exist.
     *
     * @param detail a sentence that says why
     */
    record InvalidContext(String detail) implements Outcome {}

    /** The idempotency key may have been used before, but its result is no longer stored. Nothing was published. */
    record KeyForgotten(String key) implements Outcome {}

    /**
     * The archive is too far behind, so publishing must wait for it.
     *
     * @param what a sentence that names the limit
     */
    record BacklogFull(String what) implements Outcome {}

    /**
     * The sequences of a source's batch.
     *
     * @param isRepeated whether an earlier command had stored it
     */
    record BatchStored(long first, long last, boolean isRepeated) implements Outcome {}

    /** An earlier command has published these events from this sequence on, but they are no longer stored. */
    record PublishedBefore(long sequence) implements Outcome {}

    /** The last request of the lane or source had this number, but other content. */
    record NumberReused(long number) implements Outcome {}

    /** The lane or source has had a request with a higher number since. Nothing was published. */
    record NumberPassed(long number, long last) implements Outcome {}

    /** The topic has used its part of the memory for unread events, because of this cursor. */
    record TopicFull(CursorView cursor) implements Outcome {}

    /** The consumer's cursor after the command. */
    record CursorStands(CursorView cursor) implements Outcome {}

    /** A listener has named a revision of a cursor that does not exist. */
    record NoSuchCursor() implements Outcome {}

    /**
     * The requested cursor is beyond the topic's last event.
     *
     * @param last the sequence of that event
     */
    record BeyondLast(long last) implements Outcome {}
}
