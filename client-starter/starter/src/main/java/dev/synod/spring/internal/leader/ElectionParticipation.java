package dev.synod.spring.internal.leader;

import dev.synod.api.DurationText;
import dev.synod.client.Elections;
import dev.synod.client.Elections.Candidacy;
import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.client.internal.Timers;
import dev.synod.spring.NotLeaderException;
import dev.synod.spring.internal.call.DaemonThreads;
import dev.synod.spring.internal.call.LeaseSource;
import dev.synod.spring.internal.call.RunningCalls;
import dev.synod.spring.internal.call.WorkResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process's part in one election, from the moment the application is ready until it shuts down. Each call of a
 * leader-only method costs a volatile read, two counters and {@link Candidacy#leadership}, without locks and
 * allocations.
 *
 * <p>Calls before the first answer wait for it: nobody knows yet who leads, so each process would skip them. The first
 * such call makes this process a candidate, if the application is not ready yet.
 *
 * <p>If the election has scheduled methods and this process schedules none of them, it stays out: as the leader, it
 * would keep them from running anywhere. It is then a candidate only while the application calls a method itself.
 */
public final class ElectionParticipation implements LeaseSource, DrainedLead {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionParticipation.class);

    /** Half of the time that {@link DrainedLead#handOverAll} waits for a hand-over. */
    private static final Duration LOSS_ACTIONS_TIMEOUT = Duration.ofSeconds(1);

    private final String election;
    private final Supplier<Elections> elections;
    private final RunningCalls running = new RunningCalls();
    private final Set<Watch> watches = ConcurrentHashMap.newKeySet();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> followers = new CopyOnWriteArrayList<>();

    /** Null while no calls are allowed: before the application is ready, and after it began to shut down. */
    private volatile @Nullable Candidacy open;

    private @Nullable Candidacy candidacy;

    /** Null before the context has started, and after it began to stop. */
    private volatile @Nullable FirstAnswer first;

    /** The last lead whose calls were told to stop. It is valid a little longer. */
    private volatile @Nullable Lease givenUp;

    /** The last lead whose loss will reach {@link #watches}. */
    private final AtomicReference<@Nullable Lease> watched = new AtomicReference<>();

    /** For each of the election's methods that the runner knows, whether this process schedules it. */
    private final List<BooleanSupplier> scheduled = new CopyOnWriteArrayList<>();

    private volatile boolean hasScheduledMethod;
    private volatile boolean staysOut;
    private volatile boolean defers;

    /** Whether the application is ready, and has not begun to shut down. */
    private boolean isReady;

    private volatile boolean wasStarted;
    private final AtomicBoolean isTooEarly = new AtomicBoolean();

    /**
     * What calls wait for after a start.
     *
     * @param said complete when the election is decided, the time is over, or the context stops
     */
    record FirstAnswer(Timers timers, Duration patience, CompletableFuture<Boolean> said) {}

    public ElectionParticipation(String election, Supplier<Elections> elections) {
        this.election = election;
        this.elections = elections;
    }

    @Override
    public String name() {
        return election;
    }

    /** This process's lead; empty if it does not lead. */
    public Optional<Leadership> leadership() {
        var stands = open;
        return stands == null ? Optional.empty() : stands.leadership();
    }

    /** The leader, as last reported. */
    public Optional<String> leader() {
        var stands = open;
        return stands == null ? Optional.empty() : stands.leader();
    }

    /** Notes that the election has a scheduled method, whose bean may not exist yet. */
    public void expectSchedule() {
        hasScheduledMethod = true;
        adjust();
    }

    /** Adds a method of the runner. The quick action runs each time this process begins to lead. */
    public void serve(BooleanSupplier isScheduled, Runnable onGranted) {
        scheduled.add(isScheduled);
        listeners.add(onGranted);
    }

    /** Notes that a method is turned off here. This process then leads only while no other has them all. */
    public void defer() {
        defers = true;
    }

    /** Whether this process is no candidate because it schedules none of the election's scheduled methods. */
    public boolean staysOut() {
        return staysOut;
    }

    /** Called when the application is ready. */
    synchronized void join() {
        boolean isFirst = !isReady;
        isReady = true;
        adjust();
        if (isFirst && staysOut) {
            LOG.info("this instance stays out of the election {}: it schedules none of its methods", election);
        }
    }

    /** Enters or leaves the election. Call it when a method is scheduled, or no longer is. */
    public synchronized void adjust() {
        staysOut = hasScheduledMethod && scheduled.stream().noneMatch(BooleanSupplier::getAsBoolean);
        if (isReady && !staysOut) {
            begin();
        }
        leaveIfOut();
    }

    /** The next call makes this process a candidate again, and waits for the answer. */
    private void leaveIfOut() {
        if (staysOut) {
            synchronized (this) {
                var stands = open;
                var answered = first;
                if (staysOut && stands != null && answered != null && running.areOver()) {
                    open = null;
                    start(answered.timers(), answered.patience());
                    stands.withdraw();
                }
            }
            changed();
        }
    }

    public boolean stands() {
        return open != null;
    }

    /** Number of allowed calls that have ended. */
    public long ended() {
        return running.ended();
    }

    /** Number of calls that were not allowed because this process did not lead. */
    public long refused() {
        return running.refused();
    }

    /** From now on, calls may make this process a candidate, and wait for the first answer. */
    synchronized void start(Timers timers, Duration patience) {
        wasStarted = true;
        first = new FirstAnswer(timers, patience, new CompletableFuture<>());
    }

    public synchronized void begin() {
        var before = open;
        if (candidacy == null) {
            var entered = defers ? elections.get().standBack(election) : elections.get().stand(election);
            entered.keepLeadWhile(() -> !running.areOver());
            entered.onGranted(this::watch);
            entered.onGranted(lead -> {
                lead.onLost(this::changed);
                changed();
                listeners.forEach(Runnable::run);
            });
            candidacy = entered;
        } else if (before == null) {
            candidacy.standAgain();
        }
        open = candidacy;
        var awaited = first;
        if (before == null && awaited != null) {
            awaited.timers().after(awaited.patience(), () -> giveUp(awaited));
            candidacy.onDecided(() -> awaited.said().complete(true));
        }
        changed();
    }

    /** Runs a quick action each time that {@link #leadership} may have changed, except by a withdrawal. */
    void onChange(Runnable action) {
        followers.add(action);
    }

    private void changed() {
        followers.forEach(Runnable::run);
    }

    private void giveUp(FirstAnswer awaited) {
        if (awaited.said().complete(true)) {
            LOG.info("Synod has not said within {} who leads {}: its methods are skipped until it does",
                    DurationText.format(awaited.patience()), election);
        }
    }

    @Override
    public synchronized void refuseCalls() {
        isReady = false;
        var awaited = first;
        first = null;
        if (awaited != null) {
            awaited.said().complete(true);
        }
        open = null;
        changed();
    }

    @Override
    public boolean drain(Duration patience) {
        return running.awaitEnd(patience);
    }

    @Override
    public void interrupt() {
        drained().ifPresent(this::interrupt);
    }

    private void interrupt(Candidacy shared) {
        shared.leadership().ifPresent(lead -> givenUp = lead);
        notifyLost(watch -> true).awaitEnd(LOSS_ACTIONS_TIMEOUT);
    }

    @Override
    public void handOver() {
        drained().ifPresent(this::withdraw);
    }

    private synchronized Optional<Candidacy> drained() {
        return open == null ? Optional.ofNullable(candidacy) : Optional.empty();
    }

    /**
     * Leaves the election, also for another user of the same candidacy, which may stand again later. Running calls lose
     * the lead, but no other process gets it until they have ended.
     */
    public void withdraw(Candidacy shared) {
        interrupt(shared); // a withdrawal reports no loss
        shared.withdraw();
        notifyLost(watch -> !watch.lease().isValid()); // of a lead that was granted meanwhile
    }

    /** Uses a thread for each call: a cancelled stage runs the application's dependent stages, which may be slow. */
    private DaemonThreads notifyLost(Predicate<Watch> which) {
        var threads = new DaemonThreads();
        watches.stream().filter(which).forEach(watch -> threads.run("synod-lead-lost-" + election, watch::notifyLost));
        return threads;
    }

    /** Counts the call before it checks the lead, so that {@link #drain} waits for every allowed call. */
    @Override
    public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
        if (staysOut) {
            synchronized (this) { // or the end of another call could withdraw the lead that this one finds
                running.begin();
            }
        } else {
            running.begin();
        }
        var lead = leadership();
        if (lead.isEmpty() && waits()) {
            lead = afterTheFirstAnswer();
        }
        if (lead.isEmpty()) {
            running.refuse();
            leaveIfOut();
            if (!wasStarted && !isTooEarly.getAndSet(true)) {
                LOG.info("a method of the leader of {} was called before the application had started: it was skipped",
                        election);
            }
        }
        return lead;
    }

    private Optional<Leadership> afterTheFirstAnswer() {
        synchronized (this) {
            if (open == null && first != null) {
                begin();
            }
        }
        var awaited = first;
        if (awaited == null) {
            return Optional.empty();
        }
        try {
            awaited.timers().await(awaited.said());
            return leadership();
        } catch (CompletionException interrupted) {
            return Optional.empty();
        }
    }

    @Override
    public void leave(Lease lease, WorkResult result) {
        if (result.skipped().isPresent()) {
            running.refuse(); // the lead was lost before the method began
        } else {
            running.end();
        }
        leaveIfOut();
    }

    @Override
    public RuntimeException refusal(@Nullable Object[] arguments) {
        return new NotLeaderException(election, leader());
    }

    /** Stores the action here and not in the lead, which lives longer than its calls. */
    @Override
    public Runnable onLost(Lease lease, Runnable action) {
        var watch = new Watch(lease, action, new AtomicBoolean());
        watches.add(watch);
        if (lease.equals(givenUp) || !lease.isValid()) {
            watch.notifyLost();
        }
        watch(lease); // the call may come from an earlier listener of the grant
        return () -> {
            watch.rung().set(true);
            watches.remove(watch);
        };
    }

    /**
     * Tells the running calls when this lead is lost. The actions of a loss run one after the other, so call it before
     * you add one that may wait for these calls.
     */
    public void watch(Lease lead) {
        if (!lead.equals(watched.getAndSet(lead))) {
            lead.onLost(() -> notifyLost(watch -> watch.lease().fencingToken() == lead.fencingToken()));
        }
    }

    /** True until the first answer after a start. A call in a process that stays out waits for its withdrawal too. */
    @Override
    public boolean waits() {
        var awaited = first;
        return awaited != null && (staysOut || !awaited.said().isDone());
    }

    private record Watch(Lease lease, Runnable action, AtomicBoolean rung) {

        void notifyLost() {
            if (rung.compareAndSet(false, true)) {
                action.run();
            }
        }
    }
}
