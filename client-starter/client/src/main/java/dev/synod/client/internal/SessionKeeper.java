package dev.synod.client.internal;

import dev.synod.api.DurationText;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.Session;
import dev.synod.api.clock.FirstPositions;
import dev.synod.client.SessionSettings;
import dev.synod.client.StartPolicy;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Opens this process's session and keeps it alive. When the session may have ended by this process's clock, all its
 * leases are lost at once, and a new session is opened.
 *
 * <p>The TTL counts from the time at which the last successful keep-alive was sent, less a margin. So the session
 * always ends in this process before it ends in the cluster.
 *
 * <p>The process never frees what protects its own running work. If the cluster still has a session that is lost or
 * closed here, the keeper keeps it there until the work under its leases has ended.
 */
public class SessionKeeper implements SynodSession, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);
    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(2));

    private final SynodClient client;
    private final Timers timers;
    private final Executor executor;
    private final SessionSettings settings;
    private final PauseDetector pauses;
    private final SerialExecutor notifier;
    private final List<Consumer<State>> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> openings = new CopyOnWriteArrayList<>();
    private final Object lock = new Object();

    /** For the sessions that are lost or closing, until they are closed. */
    private final Map<ActiveSession, SessionCloser> closers = new ConcurrentHashMap<>();

    private volatile Optional<ActiveSession> active = Optional.empty();
    private volatile State state = State.CONNECTING;
    private CompletableFuture<ActiveSession> opened = new CompletableFuture<>();
    private volatile CompletableFuture<Boolean> firstAnswer = CompletableFuture.completedFuture(true);
    private Optional<Timers.Timer> watch = Optional.empty();
    private boolean isStarted;

    /** Whether somebody has asked for the first session since the start or close. */
    private boolean isOpening;
    private long confirmed;
    private volatile String lastFailure = "no answer yet";
    private volatile boolean hasKeepAliveFailed;

    /**
     * Creates a keeper that is not started yet.
     *
     * @param executor runs the requests, which block: it needs a thread for each of a few at once
     */
    @SuppressWarnings("this-escape") // the constructor calls no method that a subclass in the tests overrides
    public SessionKeeper(SynodClient client, Timers timers, Executor executor, SessionSettings settings) {
        this.client = client;
        this.timers = timers.forUpkeep(this::keptSince);
        this.executor = executor;
        this.settings = settings;
        notifier = new SerialExecutor(executor);
        pauses = new PauseDetector(this.timers, Duration.ofMillis(500));
        pauses.onPause(length -> look());
        client.onFirstPositions(this::endIfRestored);
    }

    /**
     * Opens a session, and waits for it as the start policy says. Opens a new one after {@link #close}.
     *
     * @throws SynodException.Unavailable if the policy is {@code REQUIRED} and there is no session in time
     */
    public void start() {
        synchronized (lock) {
            if (isStarted && state != State.CLOSED) {
                return;
            }
            if (state == State.CLOSED) {
                state = State.CONNECTING;
                opened = new CompletableFuture<>();
                isOpening = false;
                pauses.open();
            }
            isStarted = true;
            openFirst();
        }
        if (settings.start() == StartPolicy.LAZY) {
            return;
        }
        try {
            require(settings.patience());
        } catch (SynodException.Unavailable none) {
            if (settings.start() == StartPolicy.REQUIRED) {
                throw none;
            }
            LOG.warn(none.getMessage() + "; starting without a session until Synod answers");
        }
    }

    /** Begins to open the first session, unless that has begun. */
    private void openFirst() {
        if (!isOpening && state != State.CLOSED) {
            isOpening = true;
            var wanted = opened;
            firstAnswer = wanted.handle((session, closed) -> true);
            executor.execute(() -> open(wanted, 1));
        }
    }

    @Override
    public Optional<String> session() {
        return active.filter(ActiveSession::isAlive).map(ActiveSession::session);
    }

    @Override
    public State state() {
        var now = active;
        // The session may be over although the timer has not fired yet.
        return now.isPresent() && !now.get().isAlive() && state != State.CLOSED ? State.EXPIRED : state;
    }

    @Override
    public Duration remaining() {
        return active.map(now -> Duration.ofNanos(now.remaining())).orElse(Duration.ZERO);
    }

    @Override
    public void onChange(Consumer<State> listener) {
        listeners.add(listener);
    }

    /** Reports pauses of this process. */
    public PauseDetector pauses() {
        return pauses;
    }

    @Override
    public List<Tenure> tenures() {
        return active.map(ActiveSession::tenures).orElse(List.of());
    }

    @Override
    public String lastFailure() {
        return lastFailure;
    }

    /** Returns the session, and waits for it at most {@code patience}. Opens it if {@link #start} has not yet. */
    ActiveSession require(Duration patience) {
        return living().orElseGet(() -> awaitNext(patience));
    }

    /** Waits until the first attempt to open a session has ended. The patience runs out once, for all callers. */
    void awaitFirstAnswer() {
        synchronized (lock) {
            openFirst();
        }
        var answer = firstAnswer;
        if (!answer.isDone()) {
            timers.await(answer, settings.patience(), () -> answer.complete(true));
        }
    }

    private ActiveSession awaitNext(Duration patience) {
        look(); // after a pause, the timer that replaces the session may not have fired yet
        CompletableFuture<ActiveSession> waiting;
        synchronized (lock) {
            if (state == State.CLOSED) {
                throw new SynodException.Unavailable("this process has closed its session");
            }
            var now = active.filter(ActiveSession::isAlive);
            if (now.isPresent()) {
                return now.get();
            }
            active.filter(ActiveSession::isClosing).ifPresent(last -> {
                throw new SynodException.Unavailable("this process has closed its session");
            });
            openFirst();
            waiting = opened.copy();
        }
        var within = patience.toMillis() > 0 ? " within " + patience.toMillis() + " ms" : "";
        return timers.await(waiting, patience, () -> waiting.completeExceptionally(
                new SynodException.Unavailable("no session with Synod" + within + ": " + lastFailure)));
    }

    /** As {@link #require(Duration)}, with the patience of the settings. */
    ActiveSession require() {
        return require(settings.patience());
    }

    Optional<ActiveSession> living() {
        return active.filter(ActiveSession::isAlive);
    }

    /** Runs the action in the executor each time a session is opened, and now if there is one. */
    void onOpened(Runnable action) {
        openings.add(action);
        if (living().isPresent()) {
            executor.execute(action);
        }
    }

    /** Called if Synod says that the session has ended. */
    void ended(ActiveSession over) {
        over.markExpired();
        look();
    }

    /** Loses all leases at once, and opens a new session: what Synod has granted may be void. Does not block. */
    public void giveUp() {
        active.ifPresent(ActiveSession::end);
        look();
    }

    /** A restored cluster may know the session, but not what it has released, read or published since the backup. */
    private void endIfRestored(FirstPositions firsts) {
        closers.keySet().stream()
                .filter(kept -> kept.openedPosition() < firsts.first())
                .forEach(ActiveSession::markRestored);
        var now = active;
        if (now.isPresent() && now.get().openedPosition() < firsts.first()) {
            LOG.warn("the cluster is new or was restored, so the session {} is given up", now.get().session());
            now.get().markRestored();
            ended(now.get());
        }
    }

    /** Tries to open the session until it succeeds or the session is no longer wanted. */
    private void open(CompletableFuture<ActiveSession> wanted, int attempt) {
        if (!isWanted(wanted)) {
            return;
        }
        long sent = timers.nanos();
        try {
            Map<String, @Nullable String> metadata = new HashMap<>(settings.metadata());
            var request = new OpenSessionRequest(
                    Optional.of(settings.process()),
                    Optional.of(DurationText.format(settings.ttl())),
                    Optional.of(metadata));
            // A new key for each attempt: the session of an earlier attempt may be nearly over.
            var session = client.open(request, UUID.randomUUID().toString());
            // If that took long, the session could already be over when counted from the first request.
            begin(wanted, session, timers.nanos() - sent < settings.ttl().toNanos() / 3 ? sent : renew(session.id()));
        } catch (RuntimeException | VirtualMachineError e) { // a lack of memory or threads may pass too
            lastFailure = describe(e);
            firstAnswer.complete(true);
            LOG.debug("no session yet: {}", lastFailure);
            timers.after(PAUSES.after(attempt), () -> executor.execute(() -> open(wanted, attempt + 1)));
        }
    }

    /** Describes a failure for people, without the messages of other libraries, which may contain secrets. */
    static String describe(Throwable e) {
        return e instanceof SynodException
                ? String.valueOf(e.getMessage())
                : "an unexpected error in this process, " + e.getClass().getName();
    }

    /** Whether this session is still wanted. It is not after a close, even if there was another start since. */
    private boolean isWanted(CompletableFuture<ActiveSession> wanted) {
        synchronized (lock) {
            return state != State.CLOSED && !wanted.isDone();
        }
    }

    /** Sends a keep-alive, and returns when it was sent. */
    private long renew(String session) {
        long sent = timers.nanos();
        client.keepAlive(session);
        return sent;
    }

    private void begin(CompletableFuture<ActiveSession> wanted, Session session, long sent) {
        var begun = live(session, deadline(sent));
        synchronized (lock) {
            if (!isWanted(wanted)) {
                executor.execute(() -> SessionCloser.close(client, session.id()));
                return;
            }
            confirmed = sent;
            hasKeepAliveFailed = false;
            active = Optional.of(begun);
            tell(State.SAFE);
        }
        wanted.complete(begun);
        for (var closer : closers.values()) {
            if (closer.session().session().equals(begun.session())) { // a cluster that was installed again
                closer.session().markRestored();
            }
            executor.execute(() -> closer.ask(true));
        }
        openings.forEach(executor::execute);
        look();
        keepAliveAfter(begun, sent + settings.ttl().toNanos() / 3);
    }

    /** Until when this process may rely on its session, if the last successful request was sent then. */
    long deadline(long sent) {
        return sent + (long) (settings.ttl().toNanos() * (1 - settings.margin()));
    }

    ActiveSession live(Session session, long deadline) {
        return new ActiveSession(session, timers, deadline);
    }

    private void keepAliveAfter(ActiveSession kept, long due) {
        var delay = Duration.ofNanos(Math.max(0, due - timers.nanos()));
        timers.after(delay, () -> executor.execute(() -> keepAlive(kept)));
    }

    private void keepAlive(ActiveSession kept) {
        if (!kept.isAlive()) {
            look();
            return;
        }
        long sent = timers.nanos();
        var had = kept.leases();
        var isOver = new AtomicBoolean();
        renewWhileUnanswered(kept, isOver);
        try {
            var session = client.keepAlive(kept.session());
            confirm(kept, sent);
            var holds = session.holds().stream().map(held -> held.hold()).collect(Collectors.toSet());
            // These leases existed before the request and are missing in the answer: an operator has broken them.
            had.stream()
                    .filter(lease -> !lease.isIn(holds))
                    .forEach(lease -> lease.lose("it was taken away in the cluster"));
            var removals = kept.late().removals(session, client);
            if (kept.isAlive()) { // else they include its lost locks, and a release has no lock delay
                removals.forEach(removal -> executor.execute(() -> removeQuietly(removal)));
            }
            keepAliveAfter(kept, sent + settings.ttl().toNanos() / 3);
        } catch (RuntimeException | VirtualMachineError e) {
            lastFailure = describe(e);
            hasKeepAliveFailed = true;
            if (hasEnded(e)) {
                ended(kept);
            } else {
                LOG.debug("a keep-alive failed: {}", lastFailure);
                keepAliveAfter(kept, sent + settings.ttl().toNanos() / 12);
            }
        } finally {
            isOver.set(true);
        }
    }

    /**
     * Sends further keep-alives beside one that takes long. That one goes on, since its node may only be slow. They
     * follow closely: behind a load balancer, each may reach the node that hangs again.
     */
    private void renewWhileUnanswered(ActiveSession kept, AtomicBoolean isOver) {
        timers.after(settings.ttl().dividedBy(12), () -> {
            if (!isOver.get() && kept.isAlive()) {
                renewWhileUnanswered(kept, isOver);
                if (isRenewalDue()) {
                    executor.execute(() -> renewQuietly(kept));
                }
            }
        });
    }

    private Optional<String> keptSince(long nanos) {
        synchronized (lock) {
            return session().filter(any -> confirmed - nanos > 0 && !hasKeepAliveFailed && closers.isEmpty());
        }
    }

    private boolean isRenewalDue() {
        synchronized (lock) {
            return timers.nanos() - confirmed >= settings.ttl().toNanos() / 3;
        }
    }

    private void renewQuietly(ActiveSession kept) {
        try {
            confirm(kept, renew(kept.session()));
        } catch (RuntimeException e) {
            LOG.debug("a further keep-alive failed: {}", describe(e));
        }
    }

    static void removeQuietly(Runnable removal) {
        try {
            removal.run();
        } catch (RuntimeException e) {
            LOG.debug("undoing a late request failed, and is tried again: {}", describe(e));
        }
    }

    /** Whether this failure means that the session has ended. */
    static boolean hasEnded(Throwable e) {
        return e instanceof SynodException.Refused refused
                && (refused.type() == ProblemType.SESSION_EXPIRED || refused.type() == ProblemType.NO_SUCH_SESSION);
    }

    private void confirm(ActiveSession kept, long sent) {
        synchronized (lock) {
            if (kept.extend(deadline(sent)) && sent - confirmed > 0) {
                confirmed = sent;
                hasKeepAliveFailed = false;
            }
        }
        look();
    }

    /** Updates the state by the clock, and sets a timer for the next change. */
    private void look() {
        ActiveSession over;
        CompletableFuture<ActiveSession> wanted;
        synchronized (lock) {
            watch.ifPresent(Timers.Timer::cancel);
            watch = Optional.empty();
            if (state == State.CLOSED || active.isEmpty()) {
                return;
            }
            over = active.get();
            if (over.isAlive()) {
                long overdue = confirmed + settings.ttl().toNanos() / 2 - timers.nanos();
                tell(overdue > 0 ? State.SAFE : State.JEOPARDY);
                long next = overdue > 0 ? Math.min(overdue, over.remaining()) : over.remaining();
                watch = Optional.of(timers.after(Duration.ofNanos(Math.max(1, next)), this::look));
                return;
            }
            if (over.isClosing()) {
                executor.execute(this::close);
                return;
            }
            active = Optional.empty();
            wanted = new CompletableFuture<>();
            opened = wanted;
            tell(State.EXPIRED);
        }
        over.end();
        var closer = closerOf(over);
        executor.execute(() -> closer.ask(false));
        executor.execute(() -> open(wanted, 1));
    }

    private SessionCloser closerOf(ActiveSession over) {
        var closer = new SessionCloser(over, client, executor, settings.ttl().dividedBy(3));
        var before = closers.putIfAbsent(over, closer);
        if (before != null) {
            return before;
        }
        var unused = closer.done().thenRun(() -> closers.remove(over));
        closer.watch();
        return closer;
    }

    private void tell(State now) {
        if (state != now) {
            state = now;
            boolean isFine = now == State.SAFE || now == State.CLOSED;
            var silence = now == State.JEOPARDY ? "; Synod has not answered a keep-alive in time" : "";
            var reason = !isFine && hasKeepAliveFailed ? "; the last keep-alive failed: " + lastFailure : silence;
            LOG.atLevel(isFine ? Level.INFO : Level.WARN).log("session state={}{}", now, reason);
            var current = List.copyOf(listeners); // a listener that is added later hears later changes only
            notifier.execute(() -> current.forEach(
                    listener -> SerialExecutor.guarded(() -> listener.accept(now)).run()));
        }
    }

    /**
     * Closes the session as soon as no work runs under its leases, and does not wait for that work. Its leases stay
     * valid meanwhile, and it can publish events. Everything else is freed at once.
     *
     * @param isAtWork whether the calling thread does such work; other threads get no more locks or runs
     */
    public void closeAfterWork(BooleanSupplier isAtWork) {
        var last = living();
        if (last.isEmpty()) {
            close();
            return;
        }
        last.get().beginClosing(isAtWork);
        var closer = closerOf(last.get());
        if (last.get().isInUse()) {
            var unused = closer.done().thenRun(this::look);
            executor.execute(() -> closer.ask(false));
        } else {
            close();
        }
    }

    /**
     * Ends the session in this process, so that all its leases are lost. Closes it in the cluster now, or when the work
     * under them has ended. Does not wait for that work, and waits for Synod no longer than the settings say.
     */
    @Override
    public void close() {
        Optional<ActiveSession> last;
        CompletableFuture<ActiveSession> waiting;
        synchronized (lock) {
            if (state == State.CLOSED) {
                return;
            }
            tell(State.CLOSED);
            last = active;
            active = Optional.empty();
            waiting = opened;
            watch.ifPresent(Timers.Timer::cancel);
            pauses.close();
        }
        waiting.completeExceptionally(new SynodException.Unavailable("this process has closed its session"));
        last.ifPresent(session -> {
            if (!session.isClosing()) {
                closerOf(session);
            }
            session.end();
        });
        try {
            CompletableFuture.allOf(closers.values().stream().map(this::farewell).toArray(CompletableFuture<?>[]::new))
                    .get(settings.closeTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("closing the session failed; it ends with its TTL", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns what {@link #close} waits for. That includes the listeners of a lead, which end with its loss. */
    private CompletableFuture<?> farewell(SessionCloser closer) {
        closer.session().beginClosing(() -> false);
        closer.hurry();
        var asked = CompletableFuture.runAsync(() -> closer.ask(true), executor);
        return closer.session().isInUse() ? asked : closer.done();
    }

    /** Runs the action when no lost or closed session is kept for running work any more: now, if none is. */
    public void afterWork(Runnable action) {
        var kept = closers.values().stream().map(SessionCloser::done).toArray(CompletableFuture<?>[]::new);
        var unused = CompletableFuture.allOf(kept).thenRun(action);
    }
}
