package dev.synod.coordination.state;

import dev.synod.coordination.JobView;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.RunCodec;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Stores the newest runs of a job, by their firings. */
final class JobEntry {

    private final JobName name;
    private final NavigableMap<Instant, RunView> runs = new TreeMap<>();
    /** No firing up to this one can be claimed if its run is not stored. */
    private Optional<Instant> forgottenThrough;

    /** How many runs are claimed. */
    private int claimed;

    /** How many runs can be claimed again. */
    private int repeatable;

    /** Where a run was last claimed, finished or abandoned. */
    private Position changed = Position.ZERO;

    /** @param forgottenThrough what an earlier job of this name left */
    JobEntry(JobName name, Optional<Instant> forgottenThrough) {
        this.name = name;
        this.forgottenThrough = forgottenThrough;
    }

    JobName name() {
        return name;
    }

    Optional<RunView> find(Instant firing) {
        return Optional.ofNullable(runs.get(firing));
    }

    Collection<RunView> all() {
        return runs.values();
    }

    int size() {
        return runs.size();
    }

    /** Returns how many of its runs are not claimed. */
    int ended() {
        return runs.size() - claimed;
    }

    /** Returns the runs before a firing, newest first. */
    List<RunView> before(Optional<Instant> firing, int limit) {
        NavigableMap<Instant, RunView> part = firing.map(bound -> runs.headMap(bound, false)).orElse(runs);
        return part.descendingMap().values().stream().limit(limit).toList();
    }

    /** Returns the runs after one time and until another, newest first. */
    Collection<RunView> between(Instant after, Instant until) {
        return after.isBefore(until) ? runs.subMap(after, false, until, true).descendingMap().values() : List.of();
    }

    /** Returns the claimed runs, newest first. */
    List<RunView> inProgress() {
        return runs.descendingMap().values().stream().filter(JobEntry::isClaimed).limit(claimed).toList();
    }

    boolean hasRepeatable() {
        return repeatable > 0;
    }

    /** Returns whether a run of this firing may have been finished and forgotten. */
    boolean mayHaveForgotten(Instant firing) {
        return forgottenThrough.filter(newest -> !firing.isAfter(newest)).isPresent();
    }

    void put(RunView run) {
        RunView before = runs.put(run.firing(), run);
        claimed += (isClaimed(run) ? 1 : 0) - (before != null && isClaimed(before) ? 1 : 0);
        repeatable += (isRepeatable(run) ? 1 : 0) - (before != null && isRepeatable(before) ? 1 : 0);
        Position last = lastChange(run);
        changed = last.isAfter(changed) ? last : changed;
    }

    static boolean isClaimed(RunView run) {
        return run.state() instanceof RunView.State.Claimed;
    }

    private static boolean isRepeatable(RunView run) {
        return run.state() instanceof RunView.State.Abandoned && run.attempt() < run.maxAttempts();
    }

    /** Returns the abandoned runs that have attempts left, newest first. */
    List<RunView> repeatable(int limit) {
        return repeatable == 0
                ? List.of()
                : runs.descendingMap().values().stream().filter(JobEntry::isRepeatable).limit(limit).toList();
    }

    /** Returns where the run was claimed, or where it ended. */
    static Position lastChange(RunView run) {
        return switch (run.state()) {
            case RunView.State.Claimed claim -> run.claimed();
            case RunView.State.Finished finished -> finished.position();
            case RunView.State.Abandoned abandoned -> abandoned.position();
        };
    }

    boolean isIdle() {
        return claimed == 0;
    }

    Position changed() {
        return changed;
    }

    /** Returns the wall-clock time at which the run of its newest firing was claimed. */
    Instant lastClaimedAt() {
        return runs.lastEntry().getValue().claimedAt();
    }

    /** Returns the newest firing that it had, or that an earlier job of this name had. */
    Instant newestFiring() {
        Instant newest = runs.lastKey();
        return forgottenThrough.filter(newest::isBefore).orElse(newest);
    }

    /** Returns the claimed run of the oldest firing. */
    Optional<RunView> firstClaimed() {
        return isIdle() ? Optional.empty() : runs.values().stream().filter(JobEntry::isClaimed).findFirst();
    }

    JobView seen(Optional<PauseView> pause) {
        return new JobView(name, runs.size(), Optional.of(runs.lastEntry().getValue()), pause);
    }

    Optional<Instant> forgottenThrough() {
        return forgottenThrough;
    }

    Optional<RunView> lastSuccess() {
        return runs.descendingMap().values().stream().filter(RunView::hasSucceeded).findFirst();
    }

    /** Forgets the run of the oldest firing that is not in progress or awaited, and returns it; empty if all are. */
    Optional<RunView> forgetOldest(Predicate<RunView> isAwaited) {
        for (RunView run : runs.values()) {
            if (!isClaimed(run) && !isAwaited.test(run)) {
                runs.remove(run.firing());
                repeatable -= isRepeatable(run) ? 1 : 0;
                forgottenThrough = Optional.of(forgottenThrough
                        .filter(before -> before.isAfter(run.firing()))
                        .orElse(run.firing()));
                return Optional.of(run);
            }
        }
        return Optional.empty();
    }

    void write(Writer out) {
        out.text(name.text()).optional(forgottenThrough, Writer::instant).number(changed.number()).number(runs.size());
        runs.values().forEach(run -> RunCodec.write(run, out));
    }

    static JobEntry read(Reader in) {
        var job = new JobEntry(Parts.job(in), in.optional(Reader::instant));
        Position changed = Parts.position(in);
        int count = in.count();
        if (count == 0) {
            throw Reader.malformed("job " + job.name + " without runs");
        }
        for (int i = 0; i < count; i++) {
            RunView run = RunCodec.read(job.name, in);
            if (!job.runs.isEmpty() && !run.firing().isAfter(job.runs.lastKey())) {
                throw Reader.malformed("runs of job " + job.name + " that are not in the order of their firings");
            }
            job.put(run);
        }
        if (job.changed.isAfter(changed)) {
            throw Reader.malformed("job " + job.name + " changed at " + job.changed + ", not at " + changed);
        }
        job.changed = changed;
        return job;
    }
}
