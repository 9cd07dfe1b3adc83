package dev.synod.test;

import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Naming;
import dev.synod.client.internal.Timers;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.embedded.VirtualTimers;
import dev.synod.spring.Jobs;
import dev.synod.test.DatabaseFaults.Fault;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Controls a test: a cluster in the test's JVM, the process under test that is its client, and the clock of both.
 *
 * <p>Time only advances with {@link #advance} and {@link #passing}. Everything that becomes due on the way has run when
 * they return.
 */
public final class SynodControl implements AutoCloseable {

    /** The TTL of the process's session if its settings name none. */
    static final Duration TTL = Duration.ofSeconds(10);

    private static final Optional<String> NONE = Optional.empty();
    private static final Duration STEP = Duration.ofMillis(10);

    /** Long enough for a process to open a new session and to enter its elections again. */
    private static final Duration TO_RECOVER = Duration.ofSeconds(5);

    /** How long a job that the test fires may wait, for example for a lock. */
    private static final Duration LONGEST_RUN = Duration.ofMinutes(10);

    /** Other processes renew their sessions after once to twice this time. The longest TTL is 24 h. */
    private static final Duration RENEWAL = Duration.ofHours(6);

    private final Duration ttl;
    private final Naming naming;
    private final Supplier<Jobs> jobs;
    private final DatabaseFaults faults = new DatabaseFaults();
    private final List<String> theirs = new ArrayList<>();
    private final VirtualTimers timers = new VirtualTimers();
    private final EmbeddedCluster cluster = EmbeddedCluster.on(timers);
    private final EmbeddedSynodClient mine = cluster.connect();
    private final EmbeddedSynodClient others = cluster.connect();
    private int processes;
    private long renewed;
    private boolean isHarmed;

    private SynodControl(Duration ttl, Naming naming, Supplier<Jobs> jobs) {
        this.ttl = ttl;
        this.naming = naming;
        this.jobs = jobs;
    }

    /** Starts an empty cluster. */
    public static SynodControl begin() {
        return new SynodControl(TTL, Naming.NONE, () -> {
            throw new IllegalStateException("this test has no application, and so no jobs. Add @SpringBootTest");
        });
    }

    /** Starts an empty cluster for a process whose session has this TTL, and whose names are made so. */
    static SynodControl begin(Duration ttl, Naming naming, Supplier<Jobs> jobs) {
        return new SynodControl(ttl, naming, jobs);
    }

    /** The cluster's client for the process under test. */
    public SynodClient client() {
        return mine;
    }

    /**
     * The monotonic clock of the process under test.
     *
     * @hidden
     */
    public Timers timers() {
        return timers;
    }

    /** The executor for the requests of the process under test. Time does not advance while its tasks run. */
    public Executor executor() {
        return timers.executor();
    }

    /** The wall clock of the process and of the cluster. */
    public Clock clock() {
        return timers.clock();
    }

    /** Advances the time for the process and for the cluster. */
    public void advance(Duration time) {
        var left = time;
        do {
            keepOthersAlive();
            var step = left.compareTo(RENEWAL) < 0 ? left : RENEWAL;
            timers.advance(step);
            left = left.minus(step);
        } while (!left.isZero());
    }

    private void keepOthersAlive() {
        if (timers.nanos() - renewed >= RENEWAL.toNanos()) {
            renewed = timers.nanos();
            theirs.forEach(others::keepAlive);
        }
    }

    /**
     * Runs work that may wait, for example for a lock, and advances the time until it ends. In the test's own thread,
     * such work would wait forever, since nothing would advance the time. The work begins with the causal context of
     * the calling thread, which then learns what the work has learned.
     *
     * @throws IllegalStateException if the work has not ended after {@code atMost}
     */
    public <T extends @Nullable Object> T passing(Duration atMost, Callable<T> work) throws Exception {
        var known = new AtomicReference<>(CausalContextHolder.current());
        var task = new FutureTask<>(() -> knowing(known, work));
        timers.executor().execute(task);
        timers.settle();
        for (var left = atMost; !task.isDone() && left.compareTo(Duration.ZERO) > 0; left = left.minus(STEP)) {
            advance(STEP);
        }
        if (!task.isDone()) {
            task.cancel(true);
            throw new IllegalStateException("the work has not ended within " + atMost);
        }
        CausalContextHolder.learn(known.get());
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception failure ? failure : e;
        }
    }

    private static <T extends @Nullable Object> T knowing(AtomicReference<CausalContext> known, Callable<T> work)
            throws Exception {
        CausalContextHolder.replace(known.get());
        try {
            return work.call();
        } finally {
            known.set(CausalContextHolder.current());
            CausalContextHolder.replace(CausalContext.EMPTY); // the thread belongs to a pool
        }
    }

    /**
     * Runs a job with {@code @OncePerCluster} at once, as {@link Jobs#runNow} does. Returns when the run is over, and
     * throws what the method throws. The time advances by a millisecond first, so that each call has a firing of its
     * own, and further while the method waits, for example for a lock.
     */
    public void fire(String job) {
        advance(Duration.ofMillis(1));
        run(() -> jobs.get().runNow(job));
    }

    /**
     * As {@link #fire(String)}, for a firing of the job's schedule that is not after {@link #clock}. It also runs if it
     * has run before, as with {@link Jobs#forceAgain}.
     */
    public void fire(String job, Instant firing) {
        run(() -> jobs.get().forceAgain(job, firing));
    }

    private void run(Runnable job) {
        try {
            passing(LONGEST_RUN, Executors.callable(job));
        } catch (Exception e) {
            ReflectionUtils.rethrowRuntimeException(e);
        }
    }

    /** Number of threads that wait for a change in the cluster, for example for a lock. */
    public int waiting() {
        return cluster.waiting();
    }

    /** Pauses the process, as a long garbage collection does. The cluster continues. */
    public void pause() {
        isHarmed = true;
        timers.pause();
    }

    /** Resumes the process, and runs everything that has become due. */
    public void resume() {
        timers.resume();
    }

    void endPause() {
        if (timers.isPaused()) {
            resume();
        }
    }

    /** Cuts the process off from the cluster. */
    public void cutOff() {
        isHarmed = true;
        mine.cutOff();
    }

    /** Reconnects the process to the cluster. */
    public void reconnect() {
        mine.reconnect();
    }

    /** As {@link #expireSession(Duration)}, with the TTL of the process's settings. */
    public void expireSession() {
        expireSession(ttl);
    }

    /**
     * Lets the process's session expire, as if the cluster had not heard from it for too long. The process then notices
     * it.
     *
     * @param ttl the session's TTL
     */
    public void expireSession(Duration ttl) {
        cutOff();
        advance(ttl.plus(ttl).plusSeconds(1));
        reconnect();
        advance(ttl);
    }

    /** Makes the application's databases unavailable: new connections fail, and existing ones are broken. */
    public void failDatabase() {
        faults.befall(Fault.GONE);
    }

    /**
     * Makes commits to the application's databases fail, as if the connection ended at that moment. Nothing is written.
     * Statements outside a transaction still succeed.
     */
    public void loseCommits() {
        faults.befall(Fault.COMMITS_LOST);
    }

    /** Repairs the databases after {@link #failDatabase} or {@link #loseCommits}. */
    public void mendDatabase() {
        faults.befall(Fault.NONE);
    }

    DatabaseFaults faults() {
        return faults;
    }

    /** Restores the initial state: other processes hold nothing, the process works, and no task is due. */
    void restore() {
        mendDatabase();
        reconnect();
        endPause();
        theirs.forEach(others::close);
        theirs.clear();
        timers.settle();
        if (isHarmed) {
            isHarmed = false;
            advance(ttl.plus(TO_RECOVER));
        }
    }

    /**
     * Lets another process acquire a lock and hold it until the result is closed.
     *
     * @throws SynodException.Refused if the lock is not free
     */
    public Other otherTakesLock(String lock) {
        var session = otherSession();
        var request = new HoldRequest(Optional.of(session), NONE, NONE, NONE, Optional.empty(), NONE, NONE,
                Optional.empty());
        Hold hold = others.acquire(lock, "theirs-" + processes, request);
        return new Other(hold.fencingToken().orElseThrow(), () -> others.release(lock, hold.hold()));
    }

    /**
     * Lets another process take the lead of an election and keep it until the result is closed.
     *
     * @param written the election's name as in the application's code, without its namespace
     */
    public Other otherLeads(String written) {
        var election = naming.election(written);
        var session = otherSession();
        var name = "other-" + processes;
        var request = new CandidateRequest(Optional.of(session), NONE, NONE, Optional.of(name), Optional.empty());
        others.stand(election, name, request);
        others.transferLead(election, name);
        timers.settle();
        var term = others.election(election, 0, Duration.ZERO).leader().flatMap(Candidate::term);
        return new Other(term.orElseThrow(), () -> others.withdraw(election, name));
    }

    /**
     * Lets another process claim a run and abandon it when the result is closed. The process under test may then take
     * it over.
     *
     * @param job its name as in the application's code, without the namespace
     * @throws SynodException.Refused if another process already has the run
     */
    public Other otherRuns(String job, Instant firing) {
        var session = otherSession();
        var claim = new ClaimRequest(Optional.of(session), NONE, Optional.empty());
        var run = others.claim(naming.job(job), firing, claim);
        return new Other(run.fencingToken(), () -> {
            theirs.remove(session);
            others.close(session);
        });
    }

    private String otherSession() {
        processes++;
        var request = new OpenSessionRequest(Optional.of("other-" + processes), Optional.of("24h"), Optional.empty());
        var session = others.open(request, "key-" + processes).id();
        theirs.add(session);
        return session;
    }

    @Override
    public void close() {
        cluster.close();
    }

    /** A lock, lead or run of another process, until it is closed. */
    public final class Other implements AutoCloseable {

        private final long fencingToken;
        private final Runnable giveBack;

        private Other(long fencingToken, Runnable giveBack) {
            this.fencingToken = fencingToken;
            this.giveBack = giveBack;
        }

        public long fencingToken() {
            return fencingToken;
        }

        /** Releases it. When this method returns, the process under test has reacted. */
        @Override
        public void close() {
            giveBack.run();
            timers.settle();
        }
    }
}
