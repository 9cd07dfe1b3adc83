package dev.synod.client;

import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.DueRuns;
import dev.synod.api.Election;
import dev.synod.api.FiringPage;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.HungCallsRequest;
import dev.synod.api.Job;
import dev.synod.api.JobNews;
import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.MultiHold;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PartitionGroup;
import dev.synod.api.Run;
import dev.synod.api.RunRequest;
import dev.synod.api.Session;
import dev.synod.api.StartRunRequest;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.Vacancy;
import dev.synod.api.WatchJobsRequest;
import dev.synod.api.clock.FirstPositions;
import dev.synod.api.clock.Relation;
import dev.synod.api.event.BatchReceipt;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.api.operator.OperatorAnswer;
import dev.synod.api.operator.OperatorRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The requests of Synod's API, one method each. Each method waits for the answer. If the API allows a request to be
 * repeated, the implementation repeats it with the same id before it gives up.
 *
 * <p>Each request sends the causal context of its thread ({@link CausalContextHolder}), and the answer updates it.
 *
 * <p>Each method throws {@link SynodException}: {@link SynodException.Refused} if Synod rejects the request,
 * {@link SynodException.Unavailable} if nothing happened, {@link SynodException.UnknownOutcome} if it is unknown
 * whether something happened.
 */
public interface SynodClient {

    /** The most events that one request can read. */
    int LARGEST_PAGE = 1_000;

    Session open(OpenSessionRequest request, String idempotencyKey);

    Session keepAlive(String session);

    void close(String session);

    /** Says what the session means by some names. Refused with {@code NAME_IN_USE} if another means something else. */
    void useNames(String session, UseNamesRequest request);

    Hold acquire(String lock, String hold, HoldRequest request);

    void release(String lock, String hold);

    /**
     * Begins a release, and does not wait. It is tried once: unless the result is true, call {@link #release}. Returns
     * empty, and does nothing, if this client would save nothing by that.
     */
    Optional<CompletableFuture<Boolean>> beginRelease(String lock, String hold);

    /** Releases a hold with an end time, but keeps its lock taken until so long after the grant. */
    void release(String lock, String hold, Duration keepFor);

    MultiHold acquireAll(String hold, MultiHoldRequest request);

    void releaseAll(String hold);

    /** Whether this is the fencing token of a current holder of the lock. */
    boolean isCurrent(String lock, long fencingToken);

    Candidate stand(String election, String candidate, CandidateRequest request);

    void withdraw(String election, String candidate);

    /** The state of an election, once it has changed after {@code position}, or at the end of {@code wait}. */
    Election election(String election, long position, Duration wait);

    void transferLead(String election, String to);

    /** Since when the leader before the current one may have been dead. */
    Vacancy vacancy(String election);

    /** A group of partitions, once it has another version, or at the end of {@code wait}. */
    PartitionGroup partitions(String group, String version, Duration wait);

    /** Says how far a scheduled method is for some keys. Needs feature level 13. */
    KeyFirings reportKeys(String group, String method, KeyFiringsRequest request);

    Run claim(String job, Instant firing, ClaimRequest request);

    Run finish(String job, Instant firing, OutcomeRequest request);

    /** Empty if nobody has claimed the run, or if Synod has forgotten it. */
    Optional<Run> run(String job, Instant firing);

    /**
     * What the instances of a job should claim. Waits until the job has changed after {@code position} and may have
     * such a firing, but at most for {@code wait}.
     *
     * @param catchUp which missed firings: {@code recent}, {@code last}, or those within a duration; none if empty
     */
    DueRuns dueRuns(String job, Optional<String> catchUp, long position, Duration wait);

    /** What a session should claim or interrupt, as soon as one of its jobs has news, or at the end of {@code wait}. */
    JobNews jobNews(String session, WatchJobsRequest request, Duration wait);

    /** Replaces the list of the session's hung calls. */
    void reportHung(String session, HungCallsRequest request);

    /** Asks that one instance runs the job now, or one of its firings again. Does not wait for the run. */
    RunRequest requestRun(String job, StartRunRequest request);

    /** The newest firings of a job before a time: those that have a run, were missed, or are requested. */
    FiringPage firings(String job, Optional<Instant> before, int limit);

    /** Empty if no instance has declared or run the job, and it is not paused. */
    Optional<Job> job(String job);

    /** The first thousand jobs whose names begin with a prefix. */
    List<Job> jobs(String prefix);

    /** Publishes all events or none. The key belongs to their session. */
    List<Event> publish(String topic, List<PublishRequest> events, String idempotencyKey);

    /** As {@link #publish}, with a key that belongs to the topic, and so outlives the session. */
    List<Event> publishWithTopicKey(String topic, List<PublishRequest> events, String idempotencyKey);

    /** As {@link #publish}, with a number above all earlier ones in this lane of the session. */
    List<Event> publishInLane(String topic, List<PublishRequest> events, int lane, long number);

    /** Publishes the next batch of a source, or repeats its last one. It may give up soon: the source asks again. */
    BatchReceipt publishBatch(String topic, BatchRequest batch);

    /** Up to 1,000 events after a sequence number. If there are none, waits for the first, at most {@code wait}. */
    default List<Event> events(String topic, long after, Duration wait) {
        return events(topic, after, LARGEST_PAGE, wait);
    }

    /** The same with at most {@code limit} events, 1 to 1,000. */
    List<Event> events(String topic, long after, int limit, Duration wait);

    /** The first event after a sequence number that has this key; empty if there is none. */
    Optional<Event> firstWithKey(String topic, long after, String key);

    /** The position of a consumer in a topic; empty if it has never reported one. */
    Optional<Cursor> cursor(String topic, String consumer);

    /** All cursors of a topic. */
    List<Cursor> cursors(String topic);

    /** Moves a cursor forward, or creates it. A listener takes that as an operator's move. */
    default Cursor moveCursor(String topic, String consumer, long sequence) {
        return putCursor(topic, consumer, new CursorRequest(Optional.of(sequence)), false);
    }

    /** Creates or changes a cursor, and returns it as it is then. It moves back only if {@code rewind} is set. */
    Cursor putCursor(String topic, String consumer, CursorRequest request, boolean rewind);

    Relation relation(String event, String other);

    /** Sends an operator's request. It does not repeat one that may have taken effect, and gives up soon. */
    OperatorAnswer operate(OperatorRequest request);

    /**
     * Tells the listener where the cluster began that gave a successful answer, before the request returns. That is how
     * a process notices a restore or a new cluster. A client that wraps another one must pass this on.
     */
    void onFirstPositions(Consumer<FirstPositions> listener);
}
