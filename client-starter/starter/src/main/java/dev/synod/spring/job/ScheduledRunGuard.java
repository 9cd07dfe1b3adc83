package dev.synod.spring.job;

import dev.synod.api.ProblemType;
import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.Runs;
import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimTerms;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.Timers;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.aop.LeaseSource;
import dev.synod.spring.aop.MethodGuard;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.aop.RunningCalls;
import dev.synod.spring.aop.WorkResult;
import dev.synod.spring.leader.ElectionParticipation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ReflectionUtils;

/** Claims the firing of each call of a scheduled method. A call does nothing if another process has its firing. */
public final class ScheduledRunGuard implements LeaseSource, RunnableJob {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledRunGuard.class);

    private volatile Job job;
    private final Method method;
    private final Context context;

    /**
     * The newest firing that is known to be over or to have a process. Prevents a second run here, since Synod grants a
     * claim again to the same session.
     */
    private final AtomicReference<Instant> newest = new AtomicReference<>();

    /** The newest firing for which a call was told that it did nothing. */
    private final AtomicReference<Instant> told = new AtomicReference<>();

    /** Why no run can begin at present; empty if nothing is in the way. */
    private final AtomicReference<String> obstacle = new AtomicReference<>("");

    /** The runs for which the method is called now, and which no call has claimed yet. */
    private final Queue<OrderedRun> ordered = new ConcurrentLinkedQueue<>();

    /** The ordered runs that are at work. */
    private final Queue<OrderedRun> begun = new ConcurrentLinkedQueue<>();

    /** The fencing token of the lead under which the scheduler's last call came; empty if it had none. */
    private final AtomicReference<Optional<Long>> lastLead = new AtomicReference<>(Optional.empty());

    private volatile @Nullable Object bean;

    private final MissedFiring missed;

    /** Whether a call would pass {@code @LeaderOnly}. */
    private volatile BooleanSupplier mayRun = () -> true;

    ScheduledRunGuard(Job job, Method method, Context context) {
        this.job = job;
        this.method = method;
        this.context = context;
        missed = new MissedFiring(this, context);
    }

    /** A scheduled job. */
    record Job(String name, Schedule firings, JobRules rules) {}

    /** What all jobs of a process share. */
    public record Context(
            Supplier<Runs> runs,
            Supplier<SynodSession> session,
            Supplier<Timers> timers,
            Clock clock,
            RunningCalls running,
            Executor threads) {}

    Job job() {
        return job;
    }

    /** Follows the schedule of a new instance of the bean, whose placeholders may have new values. */
    void reschedule(Job newer) {
        job = newer;
    }

    Method method() {
        return method;
    }

    void calledOn(Object proxied) {
        bean = proxied;
    }

    /** Makes up a missed firing only while this process leads. */
    MissedFiring ledBy(ElectionParticipation election) {
        mayRun = () -> election.leadership().isPresent();
        return missed;
    }

    /** Called for a call that {@code @LeaderOnly} skips although nobody is known to lead. */
    void missUnlessOrdered() {
        if (ordered.isEmpty()) {
            job.firings().restart();
            missed.note(job.firings().at(context.clock().instant()));
        }
    }

    @Override
    public String name() {
        return job.name();
    }

    @Override
    public CatchUp catchUp() {
        return job.firings() instanceof Schedule.ByHand ? new CatchUp.None() : job.rules().catchUp();
    }

    @Override
    public Schedule firings() {
        return job.firings();
    }

    @Override
    public boolean mayRun() {
        return mayRun.getAsBoolean();
    }

    /**
     * Calls the bean's proxy, so the method's other annotations apply. Does nothing if the firing still waits for a
     * call.
     */
    @Override
    public void takeOver(Instant firing, Basis basis) {
        var target = bean;
        if (target == null || ordered.stream().anyMatch(run -> run.firing().equals(firing))) {
            return;
        }
        try {
            call(new OrderedRun(firing, basis, false), target);
        } catch (InvocationTargetException e) {
            LOG.error("the late run of {} for {} failed", job.name(), firing, e.getTargetException());
        }
    }

    /** Runs the method now for this firing, or throws: see {@link dev.synod.spring.Jobs#runNow}. */
    void runNow(Instant firing, Basis basis) {
        var target = bean;
        if (target == null) {
            throw new IllegalStateException("the bean of the job " + job.name() + " is not ready yet");
        }
        var run = new OrderedRun(firing, basis, true);
        try {
            call(run, target).ifPresent(why -> {
                throw new LockUnavailableException("of the job " + job.name(), Duration.ZERO, why);
            });
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowRuntimeException(e.getTargetException());
        }
    }

    /** Returns why the method did nothing; empty if it did its work, or will do it in another thread. */
    private Optional<String> call(OrderedRun run, Object target) throws InvocationTargetException {
        var call = new JobCall(method, target);
        ordered.add(run.in(call.isInThisThread() ? Thread.currentThread() : null));
        boolean isHandedOn = false;
        try {
            call.run();
            isHandedOn = call.isAsync();
            return isHandedOn ? Optional.empty() : run.refusal();
        } finally {
            if (!isHandedOn) {
                ordered.remove(run); // another annotation may have skipped the call, or an executor rejected it
            }
        }
    }

    /**
     * Calls the guard of an annotation further outside. If that skips an asynchronous call, the run that was ordered
     * for the call is dropped. Otherwise it would take the place of the next firing.
     */
    @Nullable Object callThrough(MethodGuard outer, MethodInvocation invocation) throws Throwable {
        var reserved = ordered.stream().filter(OrderedRun::reserve).findFirst();
        try {
            return outer.call(invocation);
        } finally {
            reserved.ifPresent(ordered::remove);
        }
    }

    private Claim claim(Instant firing, Basis basis, Optional<String> schedule, boolean overlap) {
        var options = new ClaimOptions(job.name(), firing, job.rules().maxAttempts(), overlap);
        return context.runs().get().tryClaim(options, new ClaimTerms(schedule, basis, job.rules().retries()));
    }

    /** Claims a firing that no caller has chosen. With {@code catchUp}, one of the schedule waits for its turn. */
    private Claim claimInTurn(Instant firing, Basis basis, boolean overlap) {
        if (!(basis instanceof Basis.Due)) {
            return claim(firing, basis, Optional.empty(), overlap);
        }
        return catchUp() instanceof CatchUp.Within && hasEarlierDue(firing)
                ? Claim.Denied.BLOCKED
                : claim(firing, basis, schedule(), overlap);
    }

    private boolean hasEarlierDue(Instant firing) {
        var now = context.clock().instant();
        return context.runs().get().due(options(), 0, Duration.ZERO).runs().stream()
                .anyMatch(due -> due.request().isEmpty()
                        && due.firing().isBefore(firing)
                        && catchUp().keepsInOrder(due.firing(), now));
    }

    @Override
    public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
        context.running().begin();
        Optional<ClaimedRun> run = Optional.empty();
        try {
            run = run();
            return run;
        } finally {
            if (run.isEmpty()) {
                context.running().end();
            }
        }
    }

    private Optional<ClaimedRun> run() {
        // Another thread may take a run first. Then this one takes the next.
        var asked = List.copyOf(ordered).stream()
                .filter(OrderedRun::isOfThisThread)
                .filter(ordered::remove)
                .findFirst();
        if (asked.isPresent()) {
            return ordered(asked.get());
        }
        restartUnderNewLead();
        var now = context.clock().instant();
        var firing = job.firings().at(now);
        var isOver = firing.equals(newest.get());
        var claimed = isOver ? Optional.<ClaimedRun>empty() : claimScheduled(firing);
        if (isOver || (claimed.isEmpty() && job.firings().isByHand(firing, now))) {
            tellNothingDone(firing);
        }
        return claimed;
    }

    private Optional<ClaimedRun> claimScheduled(Instant firing) {
        var claim = claimIfPossible(firing, new Basis.Due(), job.rules().overlap(), missed::note);
        if (claim.isPresent()) {
            newest.accumulateAndGet(firing, (one, other) -> one != null && one.isAfter(other) ? one : other);
        }
        return claim.flatMap(Claim::granted);
    }

    /** Between two leads, {@code @LeaderOnly} has skipped calls. They must not be made up for: others had the lead. */
    private void restartUnderNewLead() {
        var lead = CurrentLease.current().filter(Leadership.class::isInstance).map(Lease::fencingToken);
        if (!lead.equals(lastLead.getAndSet(lead))) {
            job.firings().restart();
        }
    }

    private Optional<ClaimedRun> ordered(OrderedRun run) {
        var claimed = run.isNow() ? claimForCaller(run) : claimLate(run);
        run.begin(claimed);
        if (claimed.isPresent()) {
            begun.add(run);
        }
        return claimed;
    }

    private Optional<ClaimedRun> claimForCaller(OrderedRun run) {
        var claim = claim(run.firing(), run.basis(), Optional.empty(), job.rules().overlap());
        if (claim == Claim.Denied.FORGOTTEN) {
            throw new IllegalStateException("the cluster no longer knows whether " + job.name() + " has run for "
                    + run.firing() + ", so that firing cannot run");
        }
        return claim.granted();
    }

    /** Firings that are made up in order never overlap. That keeps the order among all processes. */
    private Optional<ClaimedRun> claimLate(OrderedRun run) {
        boolean isInOrder = run.basis() instanceof Basis.Due && catchUp() instanceof CatchUp.Within;
        return claimIfPossible(run.firing(), run.basis(), job.rules().overlap() && !isInOrder, triedAgain -> {})
                .flatMap(Claim::granted);
    }

    /**
     * A scheduler can do nothing about a paused job or an absent Synod: this is logged once, not at each firing.
     *
     * @param ifAway gets the firing if Synod does not answer
     * @return empty if no run of the job can begin
     */
    private Optional<Claim> claimIfPossible(Instant firing, Basis basis, boolean overlap, Consumer<Instant> ifAway) {
        try {
            var claim = claimInTurn(firing, basis, overlap);
            if (claim != Claim.Denied.BLOCKED) {
                missed.settle(firing);
            }
            obstacle.set("");
            return Optional.of(claim);
        } catch (SynodException.Refused refused) {
            missed.settle(firing);
            if (refused.type() == ProblemType.NAME_IN_USE) {
                obstacle.set(String.valueOf(refused.getMessage())); // SessionNames has logged it
                return Optional.empty();
            }
            if (refused.type() != ProblemType.JOB_PAUSED) {
                throw refused;
            }
            if (isNew(refused.getMessage())) {
                LOG.info("{} does not run. {}", job.name(), refused.getMessage());
            }
        } catch (SynodException.Unavailable | SynodException.UnknownOutcome away) {
            ifAway.accept(firing);
            if (isNew("unavailable")) {
                LOG.warn("{} runs its newest firing when Synod answers: {}", job.name(), away.getMessage());
            }
        }
        return Optional.empty();
    }

    private boolean isNew(@Nullable String reason) {
        return !String.valueOf(reason).equals(obstacle.getAndSet(String.valueOf(reason)));
    }

    private void tellNothingDone(Instant firing) {
        if (obstacle.get().isEmpty() && !firing.equals(told.getAndSet(firing))) {
            LOG.info(
                    "a call of {} did nothing: its run for {} is over, or another run is at work. To run the job at any"
                            + " time, call runNow(\"{}\") of the bean Jobs",
                    MisusedAnnotationException.named(method),
                    firing,
                    job.name());
        }
    }

    @Override
    public void leave(Lease lease, WorkResult result) {
        var run = (ClaimedRun) lease;
        begun.removeIf(one -> one.isOver(run, result));
        try {
            report(run, result);
        } finally {
            context.running().end();
        }
    }

    /** Ends a run as its work has ended. */
    static void report(ClaimedRun run, WorkResult result) {
        if (result.isBrokenOff() && !run.isValid()) {
            run.abandon(); // a failure would not be repeated
            result.skipped().ifPresent(why -> run.requireValid());
        } else if (result.failure().isPresent()) {
            failed(run, result.failure().get());
        } else {
            result.skipped().ifPresentOrElse(run::skipped, run::succeeded);
        }
    }

    /** Reports the failure to Synod. If that fails too, the caller still gets the method's exception. */
    private static void failed(ClaimedRun run, Throwable failure) {
        try {
            run.failed(FailureDetail.of(failure));
        } catch (RuntimeException untold) {
            failure.addSuppressed(untold);
        }
    }

    @Override
    public RuntimeException refusal(@Nullable Object[] arguments) {
        return new IllegalStateException("another process has the run of " + job.name());
    }

    @Override
    public Runnable onLost(Lease lease, Runnable action) {
        lease.onLost(action);
        return () -> {};
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public boolean recordsSkipped() {
        return true;
    }

    @Override
    public Executor threads() {
        return context.threads();
    }
}
