package dev.synod.coordination.state;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.ClaimRun;
import dev.synod.coordination.Command.DeleteJob;
import dev.synod.coordination.Command.FinishRun;
import dev.synod.coordination.Command.Owner;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.NaiveEntities.ASession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The runs of {@link NaiveCoordination}. */
final class NaiveRuns {

    private final NaiveCoordination all;
    private final List<RunView> runs = new ArrayList<>();
    final Map<JobName, PauseView> pauses = new LinkedHashMap<>();
    private final Map<JobName, Instant> forgotten = new LinkedHashMap<>();
    private final Map<JobName, Optional<String>> creators = new LinkedHashMap<>();
    /** Where a run of a job was last claimed or ended. */
    private final Map<JobName, Position> changed = new LinkedHashMap<>();

    NaiveRuns(NaiveCoordination all) {
        this.all = all;
    }

    Outcome apply(Command.OfJob command) {
        return switch (command) {
            case ClaimRun claim -> claim(claim);
            case FinishRun finish -> finish(finish);
            case Command.AbandonRun abandon -> abandon(abandon);
            case Command.OfRequest again -> throw new IllegalArgumentException("RepeatedRunsTest has " + again);
            case DeleteJob delete -> delete(delete);
            case Command.PauseJob(var job, var reason, var by) -> {
                PauseView before = pauses.get(job);
                if (before == null || !before.reason().equals(reason) || !before.by().equals(by)) {
                    pauses.put(job, new PauseView(job, reason, by, all.now, all.wall));
                }
                yield new Outcome.JobPaused(Objects.requireNonNull(pauses.get(job)));
            }
            case Command.ResumeJob(var job, var by) -> {
                pauses.remove(job);
                yield new Outcome.Done();
            }
        };
    }

    private Outcome claim(ClaimRun asked) {
        Optional<Outcome> refused = all.refused(new Owner.InSession(asked.session()));
        if (refused.isPresent()) {
            return refused.get();
        }
        Optional<RunView> before = run(asked.job(), asked.firing());
        boolean own = before.filter(run -> run.session().equals(asked.session()))
                .filter(run -> !(run.state() instanceof RunView.State.Abandoned))
                .isPresent();
        if (pauses.containsKey(asked.job()) && !own) {
            return new Outcome.JobPaused(pauses.get(asked.job()));
        }
        if (before.isEmpty()) {
            return create(asked);
        }
        RunView run = before.get();
        boolean abandoned = run.state() instanceof RunView.State.Abandoned;
        if (abandoned && run.attempt() < run.maxAttempts() && overlaps(asked)) {
            return new Outcome.AlreadyClaimed(claimed(asked.job()));
        }
        if (abandoned && run.attempt() < run.maxAttempts() && ownsTooMany(asked)) {
            return new Outcome.QuotaReached("");
        }
        if (abandoned && run.attempt() < run.maxAttempts()) {
            runs.remove(run);
            return begin(asked, run.attempt() + 1, run.maxAttempts());
        }
        return !abandoned && run.session().equals(asked.session())
                ? new Outcome.RunFound(run)
                : new Outcome.AlreadyClaimed(before);
    }

    private Outcome create(ClaimRun asked) {
        Instant newestForgotten = forgotten.get(asked.job());
        if (newestForgotten != null && asked.firing().compareTo(newestForgotten) <= 0) {
            return new Outcome.AlreadyClaimed(Optional.empty());
        }
        if (overlaps(asked)) {
            return new Outcome.AlreadyClaimed(claimed(asked.job()));
        }
        List<RunView> ofJob = runs(asked.job());
        if (ownsTooMany(asked)) {
            return new Outcome.QuotaReached("");
        }
        if (ofJob.isEmpty() && !admits(asked)) {
            return new Outcome.QuotaReached("");
        }
        if (ofJob.size() == all.quotas.runs().runs()) {
            Optional<RunView> oldest = ofJob.reversed().stream()
                    .filter(run -> !(run.state() instanceof RunView.State.Claimed))
                    .findFirst();
            if (oldest.isEmpty()) {
                return new Outcome.QuotaReached("");
            }
            runs.remove(oldest.get());
            forgotten.merge(asked.job(), oldest.get().firing(), (one, two) -> one.isAfter(two) ? one : two);
        }
        return begin(asked, 1, asked.maxAttempts());
    }

    private boolean admits(ClaimRun asked) {
        Optional<String> caller = all.session(asked.session()).orElseThrow().caller;
        int own = createdBy(caller).size();
        long leftByOthers = all.quotas.runs().jobs() - jobs().stream()
                .filter(job -> claimed(job).isPresent() && !createdBy(caller).contains(job))
                .count();
        boolean isAtShare = caller.isPresent() && own > 0 && 10L * own >= 9 * leftByOthers;
        if (isAtShare || jobs().size() == all.quotas.runs().jobs()) {
            Optional<JobName> idle = (isAtShare ? createdBy(caller) : jobs()).stream()
                    .filter(job -> claimed(job).isEmpty())
                    .min(Comparator.comparing((JobName job) -> !isOfMost(job))
                            .thenComparing(job -> changed.getOrDefault(job, Position.ZERO))
                            .thenComparing(job -> job));
            if (idle.isEmpty()) {
                return false;
            }
            delete(idle.get());
        }
        creators.put(asked.job(), caller);
        return true;
    }

    private boolean isOfMost(JobName job) {
        return creator(job).isPresent() && 2 * createdBy(creator(job)).size() > jobs().size();
    }

    private List<JobName> jobs() {
        return runs.stream().map(RunView::job).distinct().toList();
    }

    private Optional<String> creator(JobName job) {
        return creators.getOrDefault(job, Optional.empty());
    }

    private List<JobName> createdBy(Optional<String> caller) {
        return jobs().stream().filter(job -> creator(job).equals(caller)).toList();
    }

    private Outcome delete(DeleteJob asked) {
        Optional<RunView> claimed = claimed(asked.job());
        if (claimed.isPresent()) {
            return new Outcome.AlreadyClaimed(claimed);
        }
        delete(asked.job());
        return new Outcome.Done();
    }

    private Optional<RunView> claimed(JobName job) {
        return runs(job).reversed().stream().filter(run -> run.state() instanceof RunView.State.Claimed).findFirst();
    }

    private void delete(JobName job) {
        for (RunView run : runs(job)) {
            runs.remove(run);
            forgotten.merge(job, run.firing(), (one, two) -> one.isAfter(two) ? one : two);
        }
    }

    private boolean overlaps(ClaimRun asked) {
        return asked.overlap() == Command.Overlap.REFUSED && claimed(asked.job()).isPresent();
    }

    private boolean ownsTooMany(ClaimRun asked) {
        return runs.stream()
                        .filter(run -> run.session().equals(asked.session()))
                        .filter(run -> run.state() instanceof RunView.State.Claimed)
                        .count()
                == all.quotas.sessions().owned();
    }

    private Outcome begin(ClaimRun asked, int attempt, int maxAttempts) {
        var run = new RunView(
                asked.job(),
                asked.firing(),
                new RunView.State.Claimed(),
                asked.runner(),
                asked.session(),
                attempt,
                maxAttempts,
                all.now,
                all.wall,
                0);
        runs.add(run);
        changed.put(run.job(), all.now);
        return new Outcome.RunFound(run);
    }

    private Outcome finish(FinishRun asked) {
        Optional<RunView> before = run(asked.job(), asked.firing());
        if (before.isEmpty()) {
            return new Outcome.NoSuchRun();
        }
        RunView run = before.get();
        if (run.state() instanceof RunView.State.Abandoned) {
            return new Outcome.StaleToken(Optional.empty());
        }
        if (!run.token().equals(asked.token())) {
            return new Outcome.StaleToken(Optional.of(run.token()));
        }
        if (run.state() instanceof RunView.State.Finished finished) {
            return finished.verdict() == asked.verdict()
                    ? new Outcome.RunFound(run)
                    : new Outcome.AlreadyClaimed(before);
        }
        return new Outcome.RunFound(
                replace(run, new RunView.State.Finished(asked.verdict(), asked.detail(), all.now, all.wall)));
    }

    private Outcome abandon(Command.AbandonRun asked) {
        Optional<RunView> before = run(asked.job(), asked.firing());
        if (before.isEmpty()) {
            return new Outcome.NoSuchRun();
        }
        RunView run = before.get();
        boolean abandoned = run.state() instanceof RunView.State.Abandoned;
        if (!run.token().equals(asked.token())) {
            return new Outcome.StaleToken(abandoned ? Optional.empty() : Optional.of(run.token()));
        }
        if (run.state() instanceof RunView.State.Finished) {
            return new Outcome.AlreadyClaimed(before);
        }
        return new Outcome.RunFound(abandoned ? run : replace(run, new RunView.State.Abandoned(all.now, all.wall)));
    }

    private RunView replace(RunView run, RunView.State state) {
        var ended = new RunView(
                run.job(),
                run.firing(),
                state,
                run.runner(),
                run.session(),
                run.attempt(),
                run.maxAttempts(),
                run.claimed(),
                run.claimedAt(),
                0);
        runs.remove(run);
        runs.add(ended);
        changed.put(run.job(), all.now);
        return ended;
    }

    boolean isClaiming(ASession session) {
        return runs.stream()
                .anyMatch(run -> run.session().equals(session.id) && run.state() instanceof RunView.State.Claimed);
    }

    void sessionEnded(ASession session) {
        for (RunView run : List.copyOf(runs)) {
            if (run.session().equals(session.id) && run.state() instanceof RunView.State.Claimed) {
                replace(run, new RunView.State.Abandoned(all.now, all.wall));
            }
        }
    }

    Optional<RunView> run(JobName job, Instant firing) {
        return runs(job).stream().filter(run -> run.firing().equals(firing)).findFirst();
    }

    /** Newest first. */
    List<RunView> runs(JobName job) {
        return runs.stream()
                .filter(run -> run.job().equals(job))
                .sorted(Comparator.comparing(RunView::firing).reversed())
                .toList();
    }
}
