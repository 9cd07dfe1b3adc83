package dev.synod.simulation.verdict;

import dev.synod.api.Firing;
import dev.synod.api.Run;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.DecreeReader.Reading;
import dev.synod.paxos.Decree;
import dev.synod.simulation.history.JobRecord;
import dev.synod.simulation.history.JobRecord.Ending;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.ScheduledJob;
import dev.synod.simulation.law.Law;
import dev.synod.simulation.world.Mark;
import dev.synod.simulation.world.Marks;
import dev.synod.simulation.world.SimulatedClock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares what is shown of each firing, after the faults have ended, with what has happened. Spec: {@code
 * DueWork.tla}. Laws: RUN_OR_SHOWN, TRUE_CAUSE.
 */
final class JobChecker {

    /** The cluster counts back a time to live from an expiry, and has measured it by a clock that may be fast. */
    private static final Duration DRIFT = Duration.ofMillis(200);

    private final Chronicle chronicle;
    private final List<Operation> operations;
    private final JobRecord record;
    private final Predicate<Instant> wasDatabaseSilent;
    private final Marks marks;

    JobChecker(
            Chronicle chronicle,
            List<Operation> operations,
            JobRecord record,
            Predicate<Instant> wasDatabaseSilent,
            Marks marks) {
        this.wasDatabaseSilent = wasDatabaseSilent;
        this.chronicle = chronicle;
        this.operations = operations;
        this.record = record;
        this.marks = marks;
    }

    void check() {
        var truths = new EnumMap<ScheduledJob, JobTruth>(ScheduledJob.class);
        record.shown().keySet().forEach(job -> truths.put(job, new JobTruth(job.job())));
        chronicle.replay(step -> truths.values().forEach(truth -> truth.note(step)));
        truths.forEach((job, truth) -> {
            var shown = record.shown().getOrDefault(job, List.of());
            var listed = shown.stream().map(Firing::firing).toList();
            var current = truth.firings().stream().filter(due -> truth.wasInForce(due) || wasSkipped(due, truth));
            Stream.concat(truth.earlierFirings().stream(), current).forEach(due -> Law.RUN_OR_SHOWN.check(
                    listed.contains(due), () -> "the firing " + due + " of " + job + " is not in " + listed));
            shown.forEach(firing -> check(job, firing, truth));
        });
    }

    /** Whether an instance had this firing's schedule, which was refused, and the old one has had no run since. */
    private boolean wasSkipped(Instant due, JobTruth truth) {
        boolean was = truth.isOfDeployment(due) && isRenewedAfter(due, session -> truth.wasRefused(session, due));
        if (was) {
            marks.reached(Mark.FIRING_SKIPPED_IN_DEPLOYMENT);
        }
        return was;
    }

    private void check(ScheduledJob job, Firing shown, JobTruth truth) {
        Instant due = shown.firing();
        Optional<Run> run = shown.run();
        Optional<Ending> ending = run.flatMap(found -> record.ending(found.fencingToken()));
        boolean isSettled = switch (shown.state()) {
            case succeeded -> ending.equals(Optional.of(new Ending.Committed()));
            case failed -> run.flatMap(Run::detail)
                    .filter(detail -> detail.startsWith("aborted with force")
                            || (ending.equals(Optional.of(new Ending.Threw(detail)))
                                    && (truth.failures(due) > job.retries() || truth.wasCancelled(due))))
                    .isPresent();
            case abandoned -> run.filter(found -> found.attempt() == found.maxAttempts()).isPresent();
            case missed -> !isPromised(job, due, truth);
            case claimed, requested, skipped -> false;
        };
        boolean isUnwanted = run.isPresent() && wasOff(due, truth) && !truth.wasRequested(due);
        Law.RUN_OR_SHOWN.check(
                isSettled && shown.waiting().isEmpty() && !isUnwanted,
                () -> job + " is left with " + shown + "; the call's end was " + ending);
        shown.cause().ifPresent(cause -> {
            marks.reached(cause == Firing.Cause.turned_off ? Mark.FIRING_TURNED_OFF : Mark.FIRING_MISSED);
            Law.TRUE_CAUSE.check(applies(cause, due, truth), () -> job + " shows " + shown);
        });
    }

    /** Whether the job's {@code catchUp} promises to make the firing up. */
    private boolean isPromised(ScheduledJob job, Instant due, JobTruth truth) {
        boolean isNewest = due.equals(truth.firings().getLast());
        return truth.firings().contains(due)
                && !truth.paused.possibly(due)
                && !applies(Firing.Cause.turned_off, due, truth)
                && switch (job) {
                    case NONE -> false;
                    case RECENT -> isNewest && !truth.running.possibly(due);
                    case LAST -> isNewest;
                    case ALL, TURNED_OFF, MOVED -> true;
                };
    }

    /** A deployment that turns a job off begins when the last instance with the schedule stops. */
    private boolean applies(Firing.Cause cause, Instant due, JobTruth truth) {
        boolean hadInstance = !wasDatabaseSilent.test(due)
                && isRenewedAfter(due, session -> truth.hadDeclared(session, due));
        return switch (cause) {
            case paused -> truth.paused.possibly(due);
            case still_running -> truth.running.possibly(due);
            case turned_off -> !hadInstance && truth.turnedOff.possiblyAtOrAfter(due);
            case schedule_changed -> truth.isOfDeployment(due);
            case no_instance -> !hadInstance && !wasOff(due, truth);
            case no_majority -> isPresidencyNext(due);
            case no_database -> wasDatabaseSilent.test(due);
            case not_claimed -> !truth.paused.surely(due) && !truth.running.surely(due) && truth.declared.possibly(due);
        };
    }

    private boolean wasOff(Instant time, JobTruth truth) {
        return !truth.declared.possibly(time) && isRenewedAfter(time, session -> truth.hadTurnedOff(session, time));
    }

    /** Whether the client of such a session was alive and heard after this time. */
    private boolean isRenewedAfter(Instant time, Predicate<SessionId> which) {
        return operations.stream()
                .filter(operation -> operation.result().equals(Optional.of(new Operation.Result.Renewed(true))))
                .filter(operation -> SimulatedClock.trueTime(operation.askedAt()).isAfter(time.plus(DRIFT)))
                .anyMatch(operation ->
                        operation.question() instanceof Operation.Question.Renews(var session) && which.test(session));
    }

    /** Whether a presidency opened after this time, and the last command before it was no sign of life since. */
    private boolean isPresidencyNext(Instant time) {
        Instant last = Instant.MIN;
        for (var entry : chronicle.entries()) {
            boolean isLater = !SimulatedClock.trueTime(entry.instant()).isBefore(time);
            if (entry.decree() instanceof Decree.Opened && isLater && !last.isAfter(time)) {
                return true;
            }
            last = entry.reading().map(Reading::at).orElse(last);
        }
        return false;
    }
}
