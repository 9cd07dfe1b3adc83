package dev.synod.spring.internal.job;

import dev.synod.api.DueRun;
import dev.synod.api.ProblemType;
import dev.synod.client.Runs;
import dev.synod.client.Runs.Basis;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.CallOrigin;
import dev.synod.spring.internal.call.KeyNames;
import dev.synod.spring.internal.call.LeaseInvocation;
import dev.synod.spring.internal.call.WorkResult;
import dev.synod.spring.internal.job.FiringClaims.Answer;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.schedule.CallOrder;
import dev.synod.spring.internal.schedule.Limit;
import dev.synod.spring.internal.schedule.Schedule;
import dev.synod.spring.internal.schedule.ScheduledWork;
import dev.synod.spring.internal.schedule.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work whose firings are runs in the cluster. A firing comes from the job's timer, or the cluster says that it waits:
 * it was missed, abandoned or requested, or is to be retried. Each becomes an order in {@link #offer}, whose call
 * claims it.
 *
 * <p>Spec: {@code DueWork.tla}.
 */
final class ScheduledJob extends ScheduledWork {

    private static final Logger LOG = LoggerFactory.getLogger(ScheduledJob.class);
    private static final String BY_HAND = "a run by hand";
    private static final int LONGEST_SCHEDULE = 1_024;

    /** A plain call this much before a firing belongs to it: another scheduler may make the call. */
    private static final Duration EARLY = Duration.ofMillis(50);

    /** A leader runs its method also if it has no right to record that, or the cluster no room. */
    private static final Set<ProblemType> UNRECORDED = Set.of(ProblemType.FORBIDDEN, ProblemType.TOO_MANY_REQUESTS);

    private final Definition definition;
    private final JobContext context;
    private final FiringClaims claims;
    private final WaitingFirings waiting;
    private final RepeatedTimes repeatedTimes;
    private final Limit sequence = Limit.oneAtATime();

    /** The last firing that has run here without a record. */
    private volatile @Nullable Instant unrecorded;

    /** The firing of the last plain call that has got an answer. */
    private final AtomicReference<@Nullable Instant> lastCalled = new AtomicReference<>();

    /** The newest firing for which a plain call was told that it did nothing. */
    private final AtomicReference<@Nullable Instant> told = new AtomicReference<>();

    /**
     * @param bean the bean's name; empty if Spring has not told it
     * @param schedule empty if it is turned off
     * @param election that this instance must lead
     * @param isOnlyOfLeader whether the method has no {@code @OncePerCluster}. Its lease is then the lead, and its run
     *     only a record
     */
    record Definition(
            String bean,
            Optional<Schedule> schedule,
            JobRules rules,
            Optional<ElectionParticipation> election,
            boolean isOnlyOfLeader) {}

    /** Why a firing is offered. */
    enum Cause {
        ON_TIME,
        /** Nobody could claim it at its time. */
        UNANSWERED,
        /** The cluster says that it waits. */
        WAITING
    }

    ScheduledJob(Declaration declared, Definition definition, JobContext context) {
        super(declared, context.runner());
        this.definition = definition;
        this.context = context;
        claims = new FiringClaims(declared.name(), definition.rules(), context);
        waiting = new WaitingFirings(this, context);
        repeatedTimes = new RepeatedTimes(claims, context);
        definition.election().ifPresent(election -> election.serve(this::isScheduled, waiting::askAgain));
        definition.election().filter(any -> definition.schedule().isEmpty()).ifPresent(ElectionParticipation::defer);
    }

    Definition definition() {
        return definition;
    }

    CatchUp catchUp() {
        return definition.rules().catchUp();
    }

    /** Whether a call could pass {@code @LeaderOnly}. */
    boolean mayRun() {
        return definition.election().map(one -> one.leadership().isPresent() || one.staysOut()).orElse(true);
    }

    /** Whether another instance is known to lead. */
    boolean isLedElsewhere() {
        return !mayRun() && definition.election().flatMap(ElectionParticipation::leader).isPresent();
    }

    /** Whether a missed firing must wait: the first call after the initial delay is for the newest firing anyway. */
    boolean awaitsFirstCall() {
        return catchUp() == CatchUp.Named.RECENT && isInInitialDelay();
    }

    // ---- what is due

    @Override
    protected Optional<Schedule> firings(Trigger trigger) {
        return trigger instanceof Trigger.FixedRate fixed && !definition.isOnlyOfLeader()
                ? Optional.of(Schedule.every(fixed.rate()))
                : super.firings(trigger);
    }

    @Override
    protected CompletableFuture<Boolean> due(Optional<Instant> firing) {
        if (firing.isEmpty()) { // a leader's method may have a fixed delay beside its cron
            var order = new CallOrder(definition.election().orElseThrow(), "the call");
            sequence.admit(order, () -> submit(order));
            return order.over();
        }
        definition.schedule().ifPresent(schedule -> repeatedTimes.skip(schedule, firing.get()));
        waiting.forgetUnansweredBefore(firing.get());
        var offered = offer(firing.get(), new Basis.Due(), Cause.ON_TIME);
        return definition.rules().overlap() ? offered.claimed.thenApply(any -> false) : offered.hasRun();
    }

    @Override
    protected Runs.Watch watch(long position) {
        var schedule = scheduleText();
        var role = schedule.isPresent() ? Runs.Role.SCHEDULED
                : definition.schedule().isEmpty() ? Runs.Role.TURNED_OFF : Runs.Role.ON_REQUEST;
        return new Runs.Watch(
                new Runs.JobOptions(name(), schedule, schedule.flatMap(any -> catchUp().parameter())), role, position);
    }

    /** What all instances must agree on. One that does not run the schedule has no firings that could differ. */
    private Optional<String> scheduleText() {
        return definition.schedule()
                .filter(any -> isScheduled())
                .map(one -> KeyNames.shortened(one.text(), LONGEST_SCHEDULE));
    }

    @Override
    protected void hear(Runs.News news) {
        super.hear(news);
        waiting.hear(news.runs());
    }

    /** Asks the cluster now which firings wait, and offers them. */
    List<DueRun> ask() {
        var answer = context.runs().due(List.of(watch(0)), Duration.ZERO);
        answer.forEach(this::hear);
        return answer.stream().flatMap(news -> news.runs().stream()).toList();
    }

    @Override
    protected void scheduleChanged() {
        definition.election().ifPresent(ElectionParticipation::adjust);
        definition.schedule().filter(any -> isScheduled()).ifPresent(repeatedTimes::skipThoseOfEarlierFirings);
    }

    // ---- the way of a firing

    /** Calls the method for a firing when it is its turn. The call does nothing if another instance gets the run. */
    Offer offer(Instant firing, Basis basis, Cause cause) {
        var offer = new Offer(firing, basis, cause);
        Runnable call = () -> submit(offer.order);
        Runnable begin = namesScheduler() ? call : () -> runner().runs().admit(offer.order, call);
        if (definition.rules().overlap()) {
            begin.run();
        } else {
            sequence.admit(offer.order, begin);
        }
        return offer;
    }

    /** A firing on its way to a run. */
    final class Offer {

        private final Instant firing;
        private final Basis basis;
        private final Cause cause;
        private final RunSource source = new RunSource(name(), this::claim, context);
        private final CompletableFuture<Boolean> claimed = new CompletableFuture<>();
        private final CallOrder order;
        private volatile boolean runsUnrecorded;

        private Offer(Instant firing, Basis basis, Cause cause) {
            this.firing = firing;
            this.basis = basis;
            this.cause = cause;
            order = new CallOrder(
                    definition.isOnlyOfLeader()
                            ? new RecordedLead(definition.election().orElseThrow(), source, () -> runsUnrecorded)
                            : source,
                    "the run for " + firing);
            var unused = order.over().thenRun(() -> {
                claimed.complete(false);
                if (cause != Cause.WAITING && !source.wasAsked() && !mayRun() && !isLedElsewhere()) {
                    waiting.noteUnanswered(firing); // nobody is known to lead
                }
            });
        }

        /** Completes when the call is over. */
        CompletableFuture<Boolean> hasRun() {
            return order.over().thenApply(any -> source.result().isPresent() || runsUnrecorded);
        }

        private Optional<ClaimedRun> claim() {
            if (cause == Cause.WAITING && basis instanceof Basis.Due && firing.equals(unrecorded)) {
                return Optional.empty(); // the cluster takes it for missed
            }
            var answer = claims.ifPossible(() -> claimInTurn(firing, basis, cause));
            Optional<Claim> claim = answer instanceof Answer.Decided got ? Optional.of(got.claim()) : Optional.empty();
            boolean staysOpen = answer instanceof Answer.Unanswered
                    || (cause == Cause.UNANSWERED && claim.equals(Optional.of(Claim.Denied.BLOCKED)));
            if (cause != Cause.WAITING && staysOpen) {
                waiting.noteUnanswered(firing);
            }
            runsUnrecorded = definition.isOnlyOfLeader()
                    && cause == Cause.ON_TIME
                    && answer instanceof Answer.Refused refused
                    && UNRECORDED.contains(refused.why().type());
            if (runsUnrecorded) {
                unrecorded = firing;
            }
            claimed.complete(true);
            return claim.flatMap(Claim::granted);
        }
    }

    /** With a duration in {@code catchUp}, firings run one after the other, oldest first, among all instances. */
    private Claim claimInTurn(Instant firing, Basis basis, Cause cause) {
        boolean overlap = definition.rules().overlap();
        if (!(basis instanceof Basis.Due)) {
            return claims.claim(firing, basis, Optional.empty(), overlap);
        }
        boolean isInOrder = catchUp() instanceof CatchUp.Within && isScheduled();
        if (isInOrder && hasEarlierDue(firing)) {
            return Claim.Denied.BLOCKED;
        }
        var schedule = definition.isOnlyOfLeader() ? Optional.<String>empty() : scheduleText();
        return claims.claim(firing, basis, schedule, overlap && (!isInOrder || cause == Cause.ON_TIME));
    }

    private boolean hasEarlierDue(Instant firing) {
        var now = context.now();
        return ask().stream()
                .anyMatch(due -> due.request().isEmpty()
                        && due.firing().isBefore(firing)
                        && catchUp().keepsInOrder(due.firing(), now));
    }

    // ---- calls of the application

    /** Runs the method in this thread, or throws: see {@link dev.synod.spring.Jobs#runNow}. */
    void runNow() {
        runForCaller(claims::now);
    }

    void runNow(Instant firing, Basis basis) {
        runForCaller(() -> claims.forCaller(firing, basis));
    }

    private void runForCaller(Supplier<ClaimedRun> claim) {
        var source = new RunSource(name(), () -> Optional.of(claim.get()), context);
        if (callHere(new CallOrder(source, BY_HAND))) {
            if (!source.wasAsked()) {
                throw claims.unavailable("another annotation of the method has skipped the call");
            }
            requireNotSkipped(source);
        }
    }

    private void requireNotSkipped(RunSource source) {
        source.result().flatMap(WorkResult::skipped).ifPresent(why -> {
            throw claims.unavailable(why);
        });
    }

    /** Guards a call of the method with {@code @OncePerCluster}. */
    @Nullable Object call(MethodInvocation invocation, LeaseInvocation rules) throws Throwable {
        return guard(invocation, ordered -> {
            var forCaller = ordered.isPresent() ? Optional.<CallOrder>empty() : orderForCaller();
            var order = ordered.or(() -> forCaller)
                    .orElseGet(() -> new CallOrder(new RunSource(name(), this::claimNewest, context), "a call"));
            var result = proceed(order, rules, invocation);
            forCaller.ifPresent(made -> requireNotSkipped((RunSource) made.source()));
            return result;
        });
    }

    /** A request, a message or a test would take a call that does nothing for a done one. */
    @Override
    protected Optional<CallOrder> orderForCaller() {
        return definition.isOnlyOfLeader() || CallOrigin.current() == CallOrigin.OTHER
                ? Optional.empty()
                : Optional.of(new CallOrder(new RunSource(name(), () -> Optional.of(claims.now()), context), BY_HAND));
    }

    /** A plain call, such as that of a start-up event, belongs to the newest firing. */
    private Optional<ClaimedRun> claimNewest() {
        var now = context.now();
        var firing = definition.schedule().map(schedule -> schedule.newest(now.plus(EARLY))).orElse(now);
        var run = Optional.<ClaimedRun>empty();
        if (!firing.equals(lastCalled.get())) {
            var answer = claims.ifPossible(() -> claimInTurn(firing, new Basis.Due(), Cause.ON_TIME));
            if (!(answer instanceof Answer.Decided decided)) {
                if (answer instanceof Answer.Unanswered) {
                    waiting.noteUnanswered(firing);
                }
                return run;
            }
            lastCalled.set(firing);
            run = decided.claim().granted();
        }
        if (run.isEmpty() && !firing.equals(told.getAndSet(firing))) {
            LOG.info(
                    "a call of {} did nothing: its run for {} is over, or another run is at work. To run the job at any"
                            + " time, call runNow(\"{}\") of the bean Jobs",
                    MisusedAnnotationException.named(method()),
                    firing,
                    name());
        }
        return run;
    }
}
