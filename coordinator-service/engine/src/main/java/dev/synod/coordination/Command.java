package dev.synod.coordination;

import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A change that a client, or the president when a timeout ends, asks of the replicated state. Each command takes one
 * slot.
 *
 * <p>Durations are 0 to 1,000 days, and a time to live is at least one nanosecond. Free text must not contain an
 * unpaired surrogate. Constructors throw {@link IllegalArgumentException} with a message that helps the user.
 */
public sealed interface Command {

    /**
     * Opens a session.
     *
     * @param metadata sorted by key
     * @param key the idempotency key: a retry with the same key returns the same session, as long as that is open
     */
    record OpenSession(ProcessName process, Duration ttl, Map<String, String> metadata, Optional<String> key)
            implements Command {

        public OpenSession {
            Durations.checkTtl(ttl);
            // Sorted, because the iteration order of a hash map can differ between nodes.
            metadata.forEach((name, value) -> {
                Texts.check("a metadata key", name);
                Texts.check("metadata", value);
            });
            key.ifPresent(text -> Texts.check("an idempotency key", text));
            metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
        }
    }

    /** Closes a session at its client's request. */
    record CloseSession(SessionId session) implements Command {}

    /** Ends a session because its time to live is over. The president submits it. */
    record ExpireSession(SessionId session) implements Command {}

    /** A command that creates a hold or a candidate. */
    interface Creates {

        /** Returns the session that it will belong to. */
        Owner owner();
    }

    /**
     * Acquires a lock. A repeated request returns the same hold.
     *
     * @param lockDelay how long nobody gets the lock if this hold's session expires
     * @param attempt identifies this request for {@link LeaveQueue}
     */
    record Acquire(
            LockName lock,
            HoldName hold,
            Owner owner,
            LockMode mode,
            Duration lockDelay,
            Waiting waiting,
            AttemptId attempt)
            implements Command, Creates {

        public Acquire {
            Durations.check("a lock delay", lockDelay);
        }
    }

    /** Releases a hold, or leaves the queue. With a token: only if it is this hold's token. */
    record Release(LockName lock, HoldName hold, Optional<FencingToken> token) implements Command {}

    /** Takes a hold out of the queue, if it still waits there for {@code attempt}. */
    record LeaveQueue(LockName lock, HoldName hold, AttemptId attempt) implements Command {}

    /** Takes a lock away from its holders for an operator. With a token: only if one of them has it. */
    record BreakLock(LockName lock, Optional<FencingToken> token) implements Command {

        /** Takes the lock from any holder. */
        public BreakLock(LockName lock) {
            this(lock, Optional.empty());
        }
    }

    /** Ends the lock delay that began at {@code since}. The president submits it when the delay is over. */
    record LiftDelay(LockName lock, Position since) implements Command {}

    /** A command about holds with an end time. The wall clocks that date the decrees decide when those are over. */
    sealed interface OfTimedHold {}

    /**
     * Acquires an exclusive lock without waiting, until an end time, whatever becomes of the session. A repeated
     * request returns the same hold, also after the session has ended, and extends it if it names a longer time. If the
     * request is refused, the session cannot use the hold's name again.
     *
     * @param keepFor counts from the grant
     */
    record AcquireTimed(LockName lock, HoldName hold, SessionId session, Duration keepFor)
            implements Command, OfTimedHold {

        public AcquireTimed {
            Durations.check("the time of a hold", keepFor);
        }
    }

    /**
     * Releases a hold with an end time, but keeps its lock taken for a while. It cannot be extended any more. With a
     * token: only if it is this hold's token.
     *
     * @param keepFor counts from the grant. The end time never gets later
     */
    record ShortenHold(LockName lock, HoldName hold, Optional<FencingToken> token, Duration keepFor)
            implements Command, OfTimedHold {

        public ShortenHold {
            Durations.check("the time of a hold", keepFor);
        }
    }

    /** Ends holds whose end time is over, oldest first. The president submits it while there are any. */
    record ExpireHolds() implements Command, OfTimedHold {}

    /** Enters a candidate in an election. A repeated request updates value and priority, and keeps the place. */
    record EnterElection(
            ElectionName election, CandidateName candidate, Owner owner, String value, int priority)
            implements Command, Creates {

        public EnterElection {
            Texts.check("a candidate's value", value);
        }
    }

    /** Withdraws a candidate. */
    record Withdraw(ElectionName election, CandidateName candidate) implements Command {}

    /** Makes another candidate the leader. */
    record TransferLead(ElectionName election, CandidateName to) implements Command {}

    /**
     * Acquires several locks at once, all or none. A repeated request returns the same hold.
     *
     * @param locks 1 to 64 different locks, sorted by name
     * @param lockDelay how long nobody gets any of the locks if this hold's session expires
     * @param attempt identifies this request for {@link LeaveMany}
     */
    record AcquireMany(
            HoldName hold,
            Owner owner,
            List<MultiHoldView.Share> locks,
            Duration lockDelay,
            Waiting waiting,
            AttemptId attempt)
            implements Command, Creates {

        public AcquireMany {
            Durations.check("a lock delay", lockDelay);
            if (locks.isEmpty() || locks.size() > MultiHoldView.MOST_LOCKS) {
                throw new IllegalArgumentException(
                        "locks must be 1 to " + MultiHoldView.MOST_LOCKS + ", not " + locks.size());
            }
            var byName = new TreeMap<LockName, MultiHoldView.Share>();
            for (MultiHoldView.Share share : locks) {
                if (byName.put(share.lock(), share) != null) {
                    throw new IllegalArgumentException("locks must be different, not " + share.lock() + " twice");
                }
            }
            locks = List.copyOf(byName.values());
        }
    }

    /** Releases a hold of several locks, or leaves all the queues. With a token: only if it is this hold's token. */
    record ReleaseMany(HoldName hold, Optional<FencingToken> token) implements Command {}

    /** Takes a hold of several locks out of all the queues, if it still waits for {@code attempt}. */
    record LeaveMany(HoldName hold, AttemptId attempt) implements Command {}

    /**
     * Opens a session and applies a command in it. A repeated request finds the session by its key. If the command is
     * refused, nothing remains of a new session.
     *
     * <p>With {@link LeaveQueue} or {@link LeaveMany} it takes such a request back: it also closes the session, unless
     * that has something else by now, or has released a hold.
     *
     * @param open has a key
     * @param command creates something or leaves a queue. It is applied in this session, whichever it names
     */
    record WithSession(OpenSession open, Command command) implements Command {

        public WithSession {
            boolean leaves = command instanceof LeaveQueue || command instanceof LeaveMany;
            if (open.key().isEmpty() || !(leaves || command instanceof Creates || command instanceof ClaimRun)) {
                throw new IllegalArgumentException("cannot open its session: " + command);
            }
        }
    }

    /** A command about one job or its runs. */
    sealed interface OfJob {

        JobName job();
    }

    /** A command by which a firing runs again, or out of its turn. */
    sealed interface OfRequest extends OfJob {}

    /** Asks that one instance runs a firing. It replaces a request or retry that waits for the same firing. */
    record RequestRun(JobName job, Instant firing, RequestView.Asked asked) implements Command, OfRequest {}

    /** Drops the request or retry that waits for a firing, if there is one. */
    record CancelRequest(JobName job, Instant firing, String by) implements Command, OfRequest {

        public CancelRequest {
            Texts.check("a caller's name", by);
        }
    }

    /**
     * Claims a firing that may have run before. A repeated claim returns the same run while that is claimed.
     *
     * @param of the position of the request that waits for the firing, or of the claim of its run that has ended
     * @param force whether that run may have succeeded
     */
    record ClaimAgain(ClaimRun claim, Position of, RequestView.Force force) implements Command, OfRequest {

        @Override
        public JobName job() {
            return claim.job();
        }
    }

    /**
     * Records that a run has failed, and requests it again unless it has had so many retries.
     *
     * @param pause before the first retry
     */
    record FailRun(FinishRun finish, int retries, Duration pause) implements Command, OfRequest {

        public FailRun {
            Durations.check("a pause", pause);
            if (finish.verdict() != RunView.Verdict.FAILED) {
                throw new IllegalArgumentException("only a failed run is retried, not " + finish);
            }
        }

        @Override
        public JobName job() {
            return finish.job();
        }
    }

    /** Whether a run may begin while another run of its job is claimed. */
    enum Overlap {
        ALLOWED,
        REFUSED
    }

    /**
     * Claims the run of a job for one firing. A repeated claim by the same session returns the same run.
     *
     * @param firing the instant at which the job was due
     * @param runner who runs it; for people to read
     * @param maxAttempts 1 to 1,000: how often the run may be claimed in all; the value of the first claim counts
     */
    record ClaimRun(
            JobName job, Instant firing, SessionId session, String runner, int maxAttempts, Overlap overlap)
            implements Command, OfJob {

        /** Creates a claim that may overlap with other runs of the job. */
        public ClaimRun(JobName job, Instant firing, SessionId session, String runner, int maxAttempts) {
            this(job, firing, session, runner, maxAttempts, Overlap.ALLOWED);
        }

        public ClaimRun {
            Texts.check("a runner", runner);
            if (maxAttempts < 1 || maxAttempts > 1_000) {
                throw new IllegalArgumentException("maxAttempts must be 1 to 1000, not " + maxAttempts);
            }
        }
    }

    /** Says what a session means by some names. Each replaces what the session meant by that name before. */
    record UseNames(SessionId session, List<NameUse> uses) implements Command {

        public UseNames {
            if (uses.size() > NameUse.MOST) {
                throw new IllegalArgumentException("uses must be at most " + NameUse.MOST + ", not " + uses.size());
            }
            uses = List.copyOf(uses);
        }
    }

    /** Reports firings of a scheduled method for keys of a group of partitions that the session owns. */
    record ReportKeys(SessionId session, String group, JobName method, String schedule, List<KeyReport> reports)
            implements Command {

        public ReportKeys {
            Texts.check("a group", group);
            Texts.check("a schedule", schedule);
            if (reports.size() > KeyFiringsRequest.MOST) {
                throw new IllegalArgumentException(
                        "reports must be at most " + KeyFiringsRequest.MOST + ", not " + reports.size());
            }
            reports = List.copyOf(reports);
        }
    }

    /** The most events that one command publishes. */
    int MOST_DRAFTS = 500;

    /** The most causes that the events of one command name together. */
    int MOST_CAUSES = 1_000;

    /**
     * Publishes events of a session, all or none, in the given order.
     *
     * @param key the idempotency key of the whole command: a retry with the same key gets the same answer
     * @param keys none, or one idempotency key for each event: an event whose key was used before is not published
     *     again, even if the earlier command had other events too
     */
    record Publish(
            SessionId session, TopicName topic, List<EventDraft> drafts, Optional<String> key, List<String> keys)
            implements Command {

        /** Creates a command without keys for the single events. */
        public Publish(SessionId session, TopicName topic, List<EventDraft> drafts, Optional<String> key) {
            this(session, topic, drafts, key, List.of());
        }

        public Publish {
            if (!keys.isEmpty() && (keys.size() != drafts.size() || key.isPresent())) {
                throw new IllegalArgumentException("give one key for all events, or one key for each event");
            }
            keys.forEach(text -> Texts.check("an idempotency key", text));
            keys = List.copyOf(keys);
            if (topic.isReserved()) {
                throw new IllegalArgumentException("only the cluster publishes to " + topic);
            }
            if (drafts.isEmpty() || drafts.size() > MOST_DRAFTS) {
                throw new IllegalArgumentException(
                        "must have 1 to " + MOST_DRAFTS + " events, not " + drafts.size());
            }
            int causes = EventDraft.causes(drafts);
            if (causes > MOST_CAUSES) {
                throw new IllegalArgumentException(
                        "the events must have at most " + MOST_CAUSES + " causes together, not " + causes);
            }
            drafts = List.copyOf(drafts);
            key.ifPresent(text -> Texts.check("an idempotency key", text));
        }
    }

    /** Publishes events unless a request with this id has done so. The events have no idempotency keys. */
    record PublishOnce(Publish publish, PublishId id) implements Command {
        public PublishOnce {
            if (publish.key().isPresent() || !publish.keys().isEmpty()) {
                throw new IllegalArgumentException("a request with " + id + " must have no other key");
            }
        }
    }

    /** Whether a cursor may move back. */
    enum Rewind {
        IGNORED,
        ALLOWED
    }

    /**
     * Deletes a topic with its events and cursors, also events that are not archived yet. A new topic of this name
     * continues above its last sequence. Cursors whose listeners have named their store go to that sequence instead.
     */
    record DeleteTopic(TopicName topic) implements Command {

        public DeleteTopic {
            if (topic.isReserved()) {
                throw new IllegalArgumentException("the cluster's own topic " + topic + " cannot be deleted");
            }
        }
    }

    /**
     * Deletes a job with its runs, requests and schedule, unless a run is claimed. Firings up to the newest that it had
     * cannot be claimed again. A paused job stays paused.
     */
    record DeleteJob(JobName job) implements Command, OfJob {}

    /**
     * Pauses a job: until it is resumed, nobody can claim a run of it. Runs that are claimed already go on.
     *
     * @param by the caller's name
     */
    record PauseJob(JobName job, String reason, String by) implements Command, OfJob {

        public PauseJob {
            Texts.check("a reason", reason);
            Texts.check("a caller's name", by);
        }
    }

    /** Ends the pause of a job, if it is paused. */
    record ResumeJob(JobName job, String by) implements Command, OfJob {

        public ResumeJob {
            Texts.check("a caller's name", by);
        }
    }

    /** Moves a consumer's cursor to the position after the event with this sequence; 0 is before the first event. */
    record PutCursor(TopicName topic, ConsumerName consumer, long sequence, Rewind rewind) implements Command {

        public PutCursor {
            if (sequence < 0) {
                throw new IllegalArgumentException("a cursor must be 0 or more, not " + sequence);
            }
        }
    }

    /**
     * Moves a cursor as {@code put} does, and says more about it.
     *
     * @param holds whether the topic keeps the unread events; if empty, as before, and true at first
     * @param store if empty, as before
     * @param revision the cursor's revision as its listener knows it, zero for none; empty if an operator asks
     * @param failure why the listener does not get on
     */
    record SetCursor(
            PutCursor put,
            Optional<Boolean> holds,
            Optional<CursorView.Store> store,
            Optional<Position> revision,
            Optional<CursorView.Failure> failure)
            implements Command {

        /** Creates a command that does what {@code put} does. */
        public SetCursor(PutCursor put) {
            this(put, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        }

        public SetCursor {
            if (failure.isPresent() && revision.isEmpty()) {
                throw new IllegalArgumentException("only a listener reports a failure, with the cursor's revision");
            }
        }
    }

    /** Deletes a consumer's cursor. */
    record ForgetCursor(TopicName topic, ConsumerName consumer) implements Command {}

    /**
     * Reports up to which position events are archived. Later events are not trimmed, until a limit is reached.
     *
     * @param through empty if there is no archive; then no event is kept for it
     */
    record ArchiveReached(Optional<Position> through) implements Command {}

    /** Sets how many events each topic keeps. Both limits apply, and a topic always keeps its newest event. */
    record KeepEvents(int events, long bytes) implements Command {

        public KeepEvents {
            if (events < 1 || bytes < 1) {
                throw new IllegalArgumentException(
                        "a topic must keep at least 1 event and 1 byte, not " + events + " and " + bytes);
            }
        }
    }

    /**
     * Sets how much memory the replicated state may take, as {@link StateMeter} counts it. If it takes more already,
     * nothing is removed, but it cannot grow.
     */
    record SetMemoryLimit(long bytes) implements Command {

        public SetMemoryLimit {
            if (bytes < 1 || bytes > StateMeter.MOST) {
                throw new IllegalArgumentException(
                        "the memory of the state must be 1 to " + StateMeter.MOST + " bytes, not " + bytes);
            }
        }
    }

    /** Records how a run ended. A repeated request returns the same run. */
    record FinishRun(
            JobName job, Instant firing, FencingToken token, RunView.Verdict verdict, Optional<String> detail)
            implements Command, OfJob {

        public FinishRun {
            detail.ifPresent(text -> Texts.check("a detail", text));
        }
    }

    /** Ends a claim without an outcome, as the end of its session would. A repeated request returns the same run. */
    record AbandonRun(JobName job, Instant firing, FencingToken token) implements Command, OfJob {}

    /**
     * Adds the sender's causal context to a command. The context is merged into the clock of the session that the
     * command names or opens, even if the command itself is refused.
     */
    record WithContext(CausalContext context, Command command) implements Command {

        public WithContext {
            if (!command.namesSession()) {
                throw new IllegalArgumentException("names no session whose clock can learn: " + command);
            }
        }
    }

    /**
     * Names the caller of a command. Sessions that the command opens belong to that caller. A command that ends
     * something in the session of another caller is refused, unless the caller has the right to that session.
     *
     * @param caller the caller's name, from the callers file of the instance that received the request
     * @param reason why the caller ends something that belongs to another; for people to read
     * @param permitted a session of another caller in which this one may end things
     */
    record ByCaller(String caller, Optional<String> reason, Optional<SessionId> permitted, Command command)
            implements Command {

        public ByCaller {
            Texts.check("a caller's name", caller);
            reason.ifPresent(text -> Texts.check("a reason", text));
            if (!command.namesSession() || command instanceof ByCaller) {
                throw new IllegalArgumentException("is not about a session: " + command);
            }
        }
    }

    /** Publishes an event about an administrator's request, which the node then carries out without a command. */
    record NoteAdminRequest(EventContent.OfAdminRequest request) implements Command {}

    /**
     * Wraps a command that an operator forces on other clients. The events of it say who did it, and why.
     *
     * @param by the caller's name
     */
    record Forced(String by, Optional<String> reason, Command command) implements Command {

        public Forced {
            Texts.check("a caller's name", by);
            reason.ifPresent(text -> Texts.check("a reason", text));
            if (!command.isForceful()) {
                throw new IllegalArgumentException("cannot be forced: " + command);
            }
        }
    }

    private boolean isForceful() {
        return this instanceof BreakLock || this instanceof TransferLead || this instanceof NoteAdminRequest;
    }

    /** Returns whether the command names or opens a session. Only then can {@link WithContext} wrap it. */
    default boolean namesSession() {
        return switch (this) {
            case OpenSession open -> true;
            case CloseSession close -> true;
            case Acquire acquire -> true;
            case Release release -> true;
            case EnterElection enter -> true;
            case Withdraw withdraw -> true;
            case Publish publish -> true;
            case PublishOnce once -> true;
            case AcquireMany acquire -> true;
            case ReleaseMany release -> true;
            case ClaimRun claim -> true;
            case UseNames use -> true;
            case ReportKeys report -> true;
            case WithSession opening -> true;
            case LeaveMany leave -> false;
            case FinishRun finish -> true;
            case AbandonRun abandon -> true;
            case OfRequest again -> again instanceof ClaimAgain || again instanceof FailRun;
            case ExpireSession expire -> false;
            case LeaveQueue leave -> false;
            case BreakLock breaking -> false;
            case LiftDelay lift -> false;
            case AcquireTimed acquire -> true;
            case ShortenHold shorten -> true;
            case ExpireHolds expire -> false;
            case TransferLead transfer -> false;
            case PutCursor put -> false;
            case SetCursor set -> false;
            case ForgetCursor forget -> false;
            case ArchiveReached reached -> false;
            case KeepEvents keep -> false;
            case SetMemoryLimit set -> false;
            case DeleteTopic delete -> false;
            case DeleteJob delete -> false;
            case PauseJob pause -> false;
            case ResumeJob resume -> false;
            case WithContext knowing -> false;
            case NoteAdminRequest note -> false;
            case Forced forced -> false;
            case ByCaller asked -> true;
        };
    }

    /** The session that a hold or candidacy belongs to. It ends with that session. */
    sealed interface Owner {

        /** A session that the client opened. */
        record InSession(SessionId session) implements Owner {}

        /** A session for this hold or candidacy alone. The same decree opens it, and both end together. */
        record OwnSession(ProcessName process, Duration ttl) implements Owner {

            public OwnSession {
                Durations.checkTtl(ttl);
            }
        }
    }

    /** What a hold does if its lock is not free. */
    sealed interface Waiting {

        /** It does not wait. */
        record No() implements Waiting {}

        /**
         * It waits in the queue until its request removes it. If the request's node has failed, the president removes
         * it one second after {@code limit}.
         */
        record AtMost(Duration limit) implements Waiting {

            public AtMost {
                Durations.check("a wait", limit);
            }
        }

        /** It keeps its place in the queue until the client releases it or its session ends. */
        record InQueue() implements Waiting {}
    }
}
