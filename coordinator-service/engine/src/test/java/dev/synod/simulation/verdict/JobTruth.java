package dev.synod.simulation.verdict;

import dev.synod.coordination.Command;
import dev.synod.coordination.JobMarks;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.DecreeReader.Reading;
import dev.synod.simulation.history.ScheduledJob.Schedule;
import dev.synod.simulation.law.Law;
import dev.synod.simulation.world.SimulatedClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What has happened to a job, by the commands in the ledger and their outcomes. */
final class JobTruth {

    final Times paused = new Times();
    final Times running = new Times();
    final Times declared = new Times();
    final Times turnedOff = new Times();

    private final JobName job;
    private final Map<SessionId, Schedule> instances = new LinkedHashMap<>();
    private final Set<SessionId> off = new HashSet<>();
    private final Map<SessionId, List<Instant>> firingsOf = new HashMap<>();
    private final Map<SessionId, Duration> ttls = new HashMap<>();
    private final Map<SessionId, Moment> endedAt = new HashMap<>();
    private final Map<SessionId, Instant> offAt = new HashMap<>();
    private final Map<SessionId, Instant> refusedAt = new HashMap<>();
    private final Map<SessionId, Instant> declaredAt = new HashMap<>();
    private final Map<FencingToken, SessionId> claims = new HashMap<>();
    private final Map<Instant, Integer> failures = new HashMap<>();
    private final Set<Instant> succeeded = new HashSet<>();
    private final Set<Instant> requested = new HashSet<>();
    private final Set<Instant> cancelled = new HashSet<>();
    private boolean isPaused;
    private Optional<Schedule> schedule = Optional.empty();
    private List<Instant> earlier = List.of();
    private Instant since = Instant.MAX;
    private Instant deletedAt = Instant.MIN;
    private Instant newestRun = Instant.MIN;

    /** The newest firing that had a run when the schedule came into force. */
    private Instant lastRunBefore = Instant.MIN;

    /** The time of a decree: no earlier than its date, and no later than when it was chosen. */
    private record Moment(Instant dated, Instant chosen) {

        static final Moment NEVER = new Moment(Instant.MAX, Instant.MAX);
    }

    /** The times in which something was so. */
    static final class Times {

        /** When it began, when it ended, when it began again, and so on. */
        private final List<Moment> turns = new ArrayList<>();

        private void note(boolean isSo, Moment now) {
            if (isSo == (turns.size() % 2 == 0)) {
                turns.add(now);
            }
        }

        private Moment end(int begin) {
            return begin + 1 < turns.size() ? turns.get(begin + 1) : Moment.NEVER;
        }

        boolean possibly(Instant time) {
            return begins().anyMatch(at -> !turns.get(at).dated().isAfter(time) && !end(at).chosen().isBefore(time));
        }

        boolean surely(Instant time) {
            return begins().anyMatch(at -> turns.get(at).chosen().isBefore(time) && end(at).dated().isAfter(time));
        }

        boolean possiblyAtOrAfter(Instant time) {
            return begins().anyMatch(at -> !end(at).chosen().isBefore(time));
        }

        private IntStream begins() {
            return IntStream.iterate(0, at -> at < turns.size(), at -> at + 2);
        }
    }

    JobTruth(JobName job) {
        this.job = job;
    }

    void note(Chronicle.Replayed step) {
        Instant chosen = SimulatedClock.trueTime(step.entry().instant());
        var now = new Moment(step.entry().reading().map(Reading::at).orElse(chosen), chosen);
        step.entry().meant().ifPresent(command -> step.outcome().ifPresent(outcome -> note(command, outcome, chosen)));
        for (var session : Stream.concat(instances.keySet().stream(), off.stream()).toList()) {
            step.state().session(session).ifPresentOrElse(
                    open -> ttls.put(session, open.ttl()), () -> endedAt.put(session, now));
        }
        instances.keySet().removeIf(session -> !step.state().isOpen(session));
        off.removeIf(session -> !step.state().isOpen(session));
        claims.values().removeIf(session -> !step.state().isOpen(session));
        paused.note(isPaused, now);
        running.note(!claims.isEmpty(), now);
        declared.note(!instances.isEmpty(), now);
        turnedOff.note(!off.isEmpty(), now);
        // A schedule stays in force while a session has it. Then that of another session takes its place.
        if (!instances.isEmpty() && schedule.filter(instances::containsValue).isEmpty()) {
            var next = Optional.of(instances.values().iterator().next());
            if (!next.equals(schedule)) {
                boolean isKept = step.entry().reading().filter(by -> by.rules().includes(Rules.LEVEL_13)).isPresent();
                earlier = firings().stream()
                        .filter(firing -> isKept && wasInForce(firing) && firing.isBefore(now.dated()))
                        .toList();
                schedule = next;
                since = chosen;
                lastRunBefore = newestRun;
            }
        }
    }

    private void note(Command command, Outcome outcome, Instant chosen) {
        switch (command) {
            case Command.UseNames use -> use.uses().forEach(one -> note(use.session(), one, chosen));
            case Command.PauseJob pause when pause.job().equals(job) -> isPaused = true;
            case Command.ResumeJob resume when resume.job().equals(job) -> isPaused = false;
            case Command.RequestRun request when request.job().equals(job) -> requested.add(request.firing());
            case Command.CancelRequest cancel when cancel.job().equals(job) -> cancelled.add(cancel.firing());
            case Command.DeleteJob delete when delete.job().equals(job) && outcome instanceof Outcome.Done -> {
                schedule = Optional.empty();
                earlier = List.of();
                deletedAt = chosen;
            }
            case Command other -> {
                if (outcome instanceof Outcome.RunFound(RunView run) && run.job().equals(job)) {
                    note(run);
                }
            }
        }
    }

    private void note(SessionId session, NameUse use, Instant chosen) {
        if (use.equals(JobMarks.turnedOff(job))) {
            off.add(session);
            offAt.putIfAbsent(session, chosen);
        }
        for (var one : Schedule.values()) {
            if (use.equals(new NameUse(NameUse.Kind.SCHEDULE, job.text(), one.text()))) {
                instances.put(session, one);
                declaredAt.putIfAbsent(session, chosen);
                firingsOf.put(session, one.firings());
            } else if (use.equals(JobMarks.refused(job, one.text())) && one == Schedule.ODD) {
                refusedAt.putIfAbsent(session, chosen);
            }
        }
    }

    private void note(RunView run) {
        if (run.state() instanceof RunView.State.Claimed) {
            claims.put(run.token(), run.session());
            newestRun = run.firing().isAfter(newestRun) ? run.firing() : newestRun;
            Law.ONE_RUN.check(claims.size() == 1, () -> run + " beside another of " + claims);
            Law.ONE_RUN.check(!succeeded.contains(run.firing()), () -> "claimed after its success: " + run);
        } else if (claims.remove(run.token()) != null && run.state() instanceof RunView.State.Finished) {
            if (run.hasSucceeded()) {
                succeeded.add(run.firing());
            } else {
                failures.merge(run.firing(), 1, Integer::sum);
            }
        }
    }

    /** The firings of the schedule that is in force at last. */
    List<Instant> firings() {
        return schedule.map(Schedule::firings).orElse(List.of());
    }

    /** The firings that the schedule before it had while it was in force. Below level 13 nothing tells of them. */
    List<Instant> earlierFirings() {
        return earlier;
    }

    /** Whether the last schedule was in force at this time, and the job was not deleted after it. */
    boolean wasInForce(Instant time) {
        return time.isAfter(since);
    }

    /** Whether that schedule came into force after this time, and the one before it has had no run since. */
    boolean isOfDeployment(Instant time) {
        return !wasInForce(time) && time.isAfter(lastRunBefore) && time.isAfter(deletedAt);
    }

    boolean hadDeclared(SessionId session, Instant firing) {
        return firingsOf.getOrDefault(session, List.of()).contains(firing) && counts(declaredAt, session, firing);
    }

    boolean hadTurnedOff(SessionId session, Instant time) {
        return counts(offAt, session, time);
    }

    boolean wasRefused(SessionId session, Instant time) {
        return counts(refusedAt, session, time);
    }

    /**
     * Whether a session was among these at a time, and the cluster can know that. When another of them expires, its
     * last time to live is a gap, unless a session that is still open covers it.
     */
    private boolean counts(Map<SessionId, Instant> from, SessionId session, Instant time) {
        Instant end = endedAt.getOrDefault(session, Moment.NEVER).chosen();
        return from.getOrDefault(session, Instant.MAX).isBefore(time)
                && endedAt.entrySet().stream()
                        .filter(other -> from.containsKey(other.getKey()) && !other.getKey().equals(session))
                        .filter(other -> !other.getValue().chosen().isBefore(end))
                        .allMatch(other -> other.getValue().dated().minus(ttl(other.getKey())).isAfter(time));
    }

    private Duration ttl(SessionId session) {
        return ttls.getOrDefault(session, Duration.ZERO);
    }

    int failures(Instant firing) {
        return failures.getOrDefault(firing, 0);
    }

    boolean wasRequested(Instant firing) {
        return requested.contains(firing);
    }

    boolean wasCancelled(Instant firing) {
        return cancelled.contains(firing);
    }
}
