package dev.synod.client.internal;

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
import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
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
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A client that answers as the test says; where it says nothing, sessions live and nobody else is reached. */
class ScriptedClient implements SynodClient {

    static final Instant WHENEVER = Instant.EPOCH;

    /** What was asked, in words. */
    final List<String> asked = new ArrayList<>();

    final List<UseNamesRequest> named = new ArrayList<>();
    final ArrayDeque<Runnable> namings = new ArrayDeque<>();
    final ArrayDeque<Runnable> opens = new ArrayDeque<>();
    final ArrayDeque<Supplier<Session>> keepAlives = new ArrayDeque<>();
    final ArrayDeque<Supplier<Hold>> holds = new ArrayDeque<>();
    final ArrayDeque<Runnable> releases = new ArrayDeque<>();
    final ArrayDeque<Supplier<Election>> elections = new ArrayDeque<>();
    final ArrayDeque<Runnable> withdrawals = new ArrayDeque<>();
    final ArrayDeque<Supplier<Run>> runs = new ArrayDeque<>();

    /** The candidate that stood last. */
    Optional<Candidate> candidate = Optional.empty();

    /** What happens before a request to stand is answered. */
    Runnable beforeStanding = () -> {};

    /** The last answer about the election. A request to stand agrees with it. */
    Optional<Election> lastElection = Optional.empty();

    /** Whether nobody answers keep-alives. */
    boolean isSilent;

    /** What is held, by the names that its holders gave. */
    final List<Session.HeldLock> held = new ArrayList<>();

    /** The holds of all requests to acquire a lock. */
    final List<Session.HeldLock> wanted = new ArrayList<>();

    /** How many sessions were opened. The next id follows from it. */
    int openedSessions;

    /** Takes the position of an answer. */
    Consumer<FirstPositions> positions = firsts -> {};

    static SynodException.Refused refused(ProblemType type) {
        return new SynodException.Refused(type, Problem.of(type, "as the test says", Map.of()));
    }

    /** The refusal of a retry whose first attempt got no answer. */
    static SynodException.Refused refusedRetry(ProblemType type) {
        return new SynodException.Refused(refused(type), new SynodException.UnknownOutcome("lost"));
    }

    /** The refusal while the lock is in use with another number of permits. */
    static SynodException.Refused usedWith(int permits) {
        var type = ProblemType.HOLD_CONFLICT;
        return new SynodException.Refused(type, Problem.of(type, "as the test says", Map.of("permits", permits)));
    }

    static Hold held(String session, long token) {
        return new Hold(
                "ledger",
                "h",
                session,
                "exclusive",
                Hold.State.held,
                Optional.of(token),
                Optional.of(token),
                Optional.of(WHENEVER),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static Hold waiting(String session) {
        return new Hold(
                "ledger",
                "h",
                session,
                "exclusive",
                Hold.State.waiting,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(1),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static Session session(String id) {
        return session(id, List.of());
    }

    private static Session session(String id, List<Session.HeldLock> holds) {
        return new Session(id, "p", "10s", Map.of(), 1, WHENEVER, List.copyOf(holds), List.of());
    }

    private static <T> T next(ArrayDeque<Supplier<T>> script) {
        var next = script.poll();
        if (next == null) {
            throw new SynodException.Unavailable("the script has no answer");
        }
        return next.get();
    }

    @Override
    public Session open(OpenSessionRequest request, String idempotencyKey) {
        if (isSilent) {
            throw new SynodException.Unavailable("silent");
        }
        openedSessions++;
        asked.add("open s" + openedSessions);
        var next = opens.poll();
        if (next != null) {
            next.run();
        }
        return session("s" + openedSessions);
    }

    @Override
    public Session keepAlive(String session) {
        if (isSilent) {
            throw new SynodException.Unavailable("silent");
        }
        var next = keepAlives.poll();
        return next == null ? session(session, held) : next.get();
    }

    @Override
    public void close(String session) {
        asked.add("close " + session);
        if (isSilent) {
            throw new SynodException.Unavailable("silent");
        }
    }

    @Override
    public void useNames(String session, UseNamesRequest request) {
        named.add(request);
        Optional.ofNullable(namings.poll()).ifPresent(Runnable::run);
    }

    @Override
    public Hold acquire(String lock, String hold, HoldRequest request) {
        asked.add("acquire in " + request.session().orElseThrow() + " waiting "
                + request.waitAtMost().orElseThrow() + request.queue().map(queue -> " queued").orElse("")
                + request.mode().map(mode -> " as " + mode).orElse("")
                + request.permits().map(permits -> " of " + permits).orElse("")
                + request.lockDelay().map(delay -> " delayed by " + delay).orElse(""));
        wanted.add(new Session.HeldLock(lock, hold));
        var answer = next(holds);
        held.add(new Session.HeldLock(lock, hold));
        return answer;
    }

    @Override
    public void release(String lock, String hold) {
        asked.add("release " + lock);
        held.removeIf(it -> it.hold().equals(hold));
        var next = releases.poll();
        if (next != null) {
            next.run();
        }
    }

    @Override
    public void release(String lock, String hold, Duration keepFor) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MultiHold acquireAll(String hold, MultiHoldRequest request) {
        asked.add("acquire several as " + hold);
        throw new UnsupportedOperationException();
    }

    @Override
    public void releaseAll(String hold) {
        asked.add("release several");
    }

    @Override
    public boolean isCurrent(String lock, long fencingToken) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Candidate stand(String election, String candidate, CandidateRequest request) {
        beforeStanding.run();
        var term = lastElection
                .filter(last -> last.leader().map(Candidate::candidate).equals(Optional.of(candidate)))
                .flatMap(Election::term);
        var stood = new Candidate(
                election,
                candidate,
                request.session().orElseThrow(),
                request.value().orElseThrow(),
                0,
                term.isPresent() ? Candidate.State.leader : Candidate.State.candidate,
                term,
                Optional.empty());
        this.candidate = Optional.of(stood);
        asked.add("stand in " + stood.session());
        return stood;
    }

    @Override
    public void withdraw(String election, String candidate) {
        asked.add("withdraw " + election);
        var next = withdrawals.poll();
        if (next != null) {
            next.run();
        }
    }

    @Override
    public Election election(String election, long position, Duration wait) {
        lastElection = Optional.of(next(elections));
        return lastElection.get();
    }

    @Override
    public KeyFirings reportKeys(String group, String method, KeyFiringsRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public PartitionGroup partitions(String group, String version, Duration wait) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void transferLead(String election, String to) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Run claim(String job, Instant firing, ClaimRequest request) {
        return next(runs);
    }

    @Override
    public Run finish(String job, Instant firing, OutcomeRequest request) {
        asked.add("finish " + request.outcome().orElseThrow());
        return next(runs);
    }

    @Override
    public Vacancy vacancy(String election) {
        throw new UnsupportedOperationException();
    }

    @Override
    public DueRuns dueRuns(String job, Optional<String> catchUp, long position, Duration wait) {
        throw new UnsupportedOperationException();
    }

    @Override
    public JobNews jobNews(String session, WatchJobsRequest request, Duration wait) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void reportHung(String session, HungCallsRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public RunRequest requestRun(String job, StartRunRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FiringPage firings(String job, Optional<Instant> before, int limit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Job> jobs(String prefix) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Job> job(String job) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Run> run(String job, Instant firing) {
        asked.add("read the run");
        return Optional.ofNullable(runs.poll()).map(Supplier::get);
    }

    @Override
    public List<Event> publish(String topic, List<PublishRequest> events, String idempotencyKey) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Event> publishWithTopicKey(String topic, List<PublishRequest> events, String idempotencyKey) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Event> publishInLane(String topic, List<PublishRequest> events, int lane, long number) {
        throw new UnsupportedOperationException();
    }

    @Override
    public BatchReceipt publishBatch(String topic, BatchRequest batch) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Event> events(String topic, long after, int limit, Duration wait) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Cursor> cursor(String topic, String consumer) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Event> firstWithKey(String topic, long after, String key) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Cursor> cursors(String topic) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Cursor putCursor(String topic, String consumer, CursorRequest request, boolean rewind) {
        throw new UnsupportedOperationException();
    }

    @Override
    public OperatorAnswer operate(OperatorRequest request) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Relation relation(String event, String other) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<CompletableFuture<Boolean>> beginRelease(String lock, String hold) {
        return Optional.empty();
    }

    @Override
    public void onFirstPositions(Consumer<FirstPositions> listener) {
        positions = listener;
    }
}
