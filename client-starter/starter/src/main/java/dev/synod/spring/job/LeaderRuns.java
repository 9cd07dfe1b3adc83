package dev.synod.spring.job;

import dev.synod.api.ProblemType;
import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimTerms;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.SynodException;
import dev.synod.spring.aop.LeaseSource;
import dev.synod.spring.aop.WorkResult;
import dev.synod.spring.leader.ElectionParticipation;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the lead to the calls of a leader's cron method, and records each firing as a run. So the next leader knows
 * whether a firing was missed. The first call after a firing counts as the scheduler's. Other calls only need the lead.
 */
final class LeaderRuns implements LeaseSource, RunnableJob {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderRuns.class);

    private final String job;
    private final Schedule.Cron cron;
    private final JobCall call;
    private final ElectionParticipation election;
    private final ScheduledRunGuard.Context context;
    private final MissedFiring missed;
    private final AtomicReference<Instant> lastCall;

    /** The missed or requested run for which the method is called now. The next call takes it, in any thread. */
    private final AtomicReference<@Nullable Order> ordered = new AtomicReference<>();

    /** The ordered runs that are at work. Spring's scheduler does not know of them. */
    private final AtomicInteger late = new AtomicInteger();

    /** What was last logged about a claim that did not succeed. */
    private final AtomicReference<String> obstacle = new AtomicReference<>("");

    LeaderRuns(
            String job,
            Schedule.Cron cron,
            JobCall call,
            ElectionParticipation election,
            ScheduledRunGuard.Context context) {
        this.job = job;
        this.cron = cron;
        this.call = call;
        this.election = election;
        this.context = context;
        missed = new MissedFiring(this, context);
        lastCall = new AtomicReference<>(context.clock().instant());
    }

    private record Order(Instant firing, Basis basis) {}

    MissedFiring missed() {
        return missed;
    }

    @Override
    public String name() {
        return job;
    }

    @Override
    public CatchUp catchUp() {
        return new CatchUp.None();
    }

    @Override
    public Schedule firings() {
        return cron;
    }

    @Override
    public boolean mayRun() {
        return election.leadership().isPresent();
    }

    @Override
    public void takeOver(Instant firing, Basis basis) {
        var order = new Order(firing, basis);
        if (!ordered.compareAndSet(null, order)) {
            return;
        }
        boolean isHandedOn = false;
        try {
            call.run();
            isHandedOn = call.isAsync();
        } catch (InvocationTargetException e) {
            LOG.error("the late run of {} for {} failed", job, firing, e.getTargetException());
        } finally {
            if (!isHandedOn) {
                ordered.compareAndSet(order, null);
            }
        }
    }

    @Override
    public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
        var madeUp = Optional.ofNullable(ordered.getAndSet(null));
        var firing = madeUp.or(() -> firingOfCall().map(due -> new Order(due, new Basis.Due())));
        var lead = election.enter(arguments);
        if (lead.isEmpty() || firing.isEmpty()) {
            return lead;
        }
        Optional<Lease> lease = Optional.empty();
        try {
            lease = record(lead.get(), firing.get(), madeUp.isPresent());
            return lease;
        } finally {
            if (lease.isEmpty()) {
                election.leave(lead.get(), WorkResult.skipped("its firing has no run here"));
            }
        }
    }

    private Optional<Instant> firingOfCall() {
        var now = context.clock().instant();
        var firing = cron.since(lastCall.getAndSet(now), now);
        firing.ifPresent(missed::settleBefore);
        return firing;
    }

    /** Returns the lease of the call; empty if it must not run. */
    private Optional<Lease> record(Lease lead, Order order, boolean isLate) {
        var firing = order.firing();
        try {
            boolean mayOverlap = !isLate && late.get() == 0;
            var run = context.runs().get()
                    .tryClaim(new ClaimOptions(job, firing, 1, mayOverlap), ClaimTerms.of(order.basis()))
                    .granted();
            missed.settle(firing);
            obstacle.set("");
            late.addAndGet(isLate && run.isPresent() ? 1 : 0);
            return run.map(claimed -> new Recorded(lead, claimed, isLate));
        } catch (SynodException.Refused refused) {
            missed.settle(firing);
            if (refused.type() == ProblemType.JOB_PAUSED) {
                tell("does not run", refused);
                return Optional.empty();
            }
            tell("runs without a record, so no firing is made up if its leader dies", refused);
            return isLate ? Optional.empty() : Optional.of(lead);
        } catch (SynodException.Unavailable | SynodException.UnknownOutcome away) {
            // If only this process is cut off, the next leader finds no run and makes the firing up.
            tell("does not run until Synod answers", away);
            if (order.basis() instanceof Basis.Due) { // a request stays in the cluster
                missed.note(firing);
            }
            return Optional.empty();
        }
    }

    private void tell(String what, SynodException why) {
        if (!what.equals(obstacle.getAndSet(what))) {
            LOG.warn("the leader's job {} {}: {}", job, what, why.getMessage());
        }
    }

    @Override
    public void leave(Lease lease, WorkResult result) {
        try {
            if (lease instanceof Recorded recorded) {
                late.addAndGet(recorded.isLate() ? -1 : 0);
                ScheduledRunGuard.report(recorded.run(), result);
            }
        } catch (LeaseLostException lost) {
            LOG.debug("the outcome of a run of {} is not recorded", job); // whenLost says what a loss does to the call
        } finally {
            election.leave(lead(lease), result);
        }
    }

    private static Lease lead(Lease lease) {
        return lease instanceof Recorded recorded ? recorded.lead() : lease;
    }

    @Override
    public RuntimeException refusal(@Nullable Object[] arguments) {
        return election.refusal(arguments);
    }

    @Override
    public Runnable onLost(Lease lease, Runnable action) {
        return election.onLost(lead(lease), action);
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

    /** The lead of one call, which knows the call's run. */
    private record Recorded(Lease lead, ClaimedRun run, boolean isLate) implements Leadership {

        @Override
        public String name() {
            return lead.name();
        }

        @Override
        public long fencingToken() {
            return lead.fencingToken();
        }

        @Override
        public boolean isValid() {
            return lead.isValid();
        }

        @Override
        public Duration remaining() {
            return lead.remaining();
        }

        @Override
        public void onLost(Runnable action) {
            lead.onLost(action);
        }
    }
}
