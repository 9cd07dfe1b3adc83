package dev.synod.simulation.verdict;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import dev.synod.simulation.client.RunUser;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.Operation.Result;
import dev.synod.simulation.history.ScheduledJob;
import dev.synod.simulation.law.Law;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Looks at what clients were shown of runs: each claim is one session's, no run is claimed again before the session
 * that had it is over, nor ever after it was finished. Runs of a job that must not overlap do not, and none begins
 * while its job is paused. Spec: {@code Runs.tla}. Law: ONE_RUN.
 */
final class RunChecker {

    private final Map<List<Object>, NavigableMap<Long, RunView>> claims = new HashMap<>();
    private final Map<List<Object>, RunView> finished = new HashMap<>();
    private final Map<SessionId, Long> over = new HashMap<>();
    /** Where an outcome was first reported with each token. */
    private final Map<FencingToken, Long> reported = new HashMap<>();
    private final Map<JobName, NavigableSet<Long>> resumed = new HashMap<>();
    private final Set<PauseView> pauses = new LinkedHashSet<>();

    RunChecker(Chronicle chronicle) {
        for (Chronicle.Entry entry : chronicle.entries()) {
            entry.meant().ifPresent(command -> {
                if (command instanceof Command.CloseSession(SessionId session)) {
                    over.putIfAbsent(session, entry.position().number());
                } else if (command instanceof Command.ExpireSession(SessionId session)) {
                    over.putIfAbsent(session, entry.position().number());
                } else if (command instanceof Command.FinishRun finish) {
                    reported.putIfAbsent(finish.token(), entry.position().number());
                } else if (command instanceof Command.ResumeJob resume) {
                    resumed.computeIfAbsent(resume.job(), job -> new TreeSet<>()).add(entry.position().number());
                }
            });
        }
    }

    void check(List<Operation> operations) {
        for (Operation operation : operations) {
            operation.result().ifPresent(result -> {
                switch (result) {
                    case Result.Came(Outcome.RunFound(RunView run)) -> see(run, operation);
                    case Result.Came(Outcome.AlreadyClaimed(var run)) -> run.ifPresent(one -> see(one, operation));
                    case Result.Came(Outcome.JobPaused(PauseView pause)) -> pauses.add(pause);
                    case Result.SawRun(var run) -> run.ifPresent(one -> see(one, operation));
                    case Result other -> {
                        // There is no run in the answer.
                    }
                }
            });
        }
        claims.values().forEach(this::follow);
        Map<JobName, NavigableMap<Long, RunView>> byJob = new HashMap<>();
        claims.values().stream().flatMap(all -> all.values().stream()).forEach(run ->
                byJob.computeIfAbsent(run.job(), job -> new TreeMap<>()).put(run.claimed().number(), run));
        byJob.forEach((job, runs) -> {
            if (RunUser.isAlone(job)) {
                runs.values().forEach(run -> endsBefore(run, runs.higherEntry(run.claimed().number())));
            }
        });
        pauses.forEach(pause -> lasts(pause, byJob.getOrDefault(pause.job(), new TreeMap<>())));
        finished.forEach((key, run) -> Law.ONE_RUN.check(
                claims.getOrDefault(key, new TreeMap<>()).lastKey() <= run.claimed().number(),
                () -> "claimed again after it was finished: " + run + ", " + claims.get(key)));
    }

    private void endsBefore(RunView run, Map.@Nullable Entry<Long, RunView> next) {
        long end = Math.min(
                over.getOrDefault(run.session(), Long.MAX_VALUE), reported.getOrDefault(run.token(), Long.MAX_VALUE));
        Law.ONE_RUN.check(next == null || end < next.getKey(), () -> next + " beside " + run);
    }

    private void lasts(PauseView pause, NavigableMap<Long, RunView> runs) {
        long from = pause.position().number();
        Long until = resumed.getOrDefault(pause.job(), new TreeSet<>()).higher(from);
        var begun = runs.subMap(from, until == null ? Long.MAX_VALUE : until);
        Law.ONE_RUN.check(begun.isEmpty(), () -> begun + " while there was " + pause);
    }

    private void see(RunView run, Operation operation) {
        if (ScheduledJob.isOne(run.job())) {
            return; // its runs are repeated on request: see JobTruth
        }
        List<Object> key = List.of(run.job(), run.firing());
        RunView before = claims.computeIfAbsent(key, unknown -> new TreeMap<>())
                .putIfAbsent(run.claimed().number(), run);
        Law.ONE_RUN.check(
                before == null
                        || (before.session().equals(run.session()) && before.attempt() == run.attempt()),
                () -> run + ", and before " + before + ", in " + operation);
        if (run.state() instanceof RunView.State.Finished) {
            RunView ended = finished.putIfAbsent(key, run);
            Law.ONE_RUN.check(
                    ended == null || ended.equals(run), () -> run + ", and before " + ended + ", in " + operation);
        }
    }

    private void follow(NavigableMap<Long, RunView> ofOneFiring) {
        for (RunView run : ofOneFiring.values()) {
            var next = ofOneFiring.higherEntry(run.claimed().number());
            if (next != null) {
                Law.ONE_RUN.check(
                        over.getOrDefault(run.session(), Long.MAX_VALUE) < next.getKey()
                                && next.getValue().attempt() > run.attempt()
                                && next.getValue().attempt() <= run.maxAttempts(),
                        () -> next.getValue() + " while the session of " + run + " was not over");
            }
        }
    }
}
