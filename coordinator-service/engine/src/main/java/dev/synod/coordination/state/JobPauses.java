package dev.synod.coordination.state;

import dev.synod.coordination.Command.PauseJob;
import dev.synod.coordination.Command.ResumeJob;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores which jobs are paused. They are apart from the runs, because a pause outlives them: a job can be paused before
 * it runs for the first time, and stays paused when it is deleted.
 *
 * <p>Spec: {@code Runs.tla}, {@code Turn}.
 */
final class JobPauses {

    private final StateMeter meter;
    private final NavigableMap<String, PauseView> byName = new TreeMap<>();

    JobPauses(StateMeter meter) {
        this.meter = meter;
    }

    Optional<PauseView> find(JobName job) {
        return Optional.ofNullable(byName.get(job.text()));
    }

    /** Pauses a job, or changes the reason of its pause. A repeated request changes nothing. */
    Outcome pause(PauseJob asked, Transition transition) {
        var pause = new PauseView(asked.job(), asked.reason(), asked.by(), transition.position(), transition.at());
        Optional<PauseView> before = find(asked.job());
        if (before.filter(same -> isSame(same, pause)).isPresent()) {
            return new Outcome.JobPaused(before.get());
        }
        Optional<Outcome> full = meter.refusal(EntrySizes.pause(pause));
        if (full.isPresent()) {
            return full.get();
        }
        before.ifPresent(this::remove);
        put(pause);
        ClusterEvents.job("job.paused", forced(asked.job(), asked.by(), Optional.of(asked.reason())), transition);
        return new Outcome.JobPaused(pause);
    }

    private static boolean isSame(PauseView one, PauseView other) {
        return one.reason().equals(other.reason()) && one.by().equals(other.by());
    }

    Outcome resume(ResumeJob asked, Transition transition) {
        find(asked.job()).ifPresent(pause -> {
            remove(pause);
            ClusterEvents.job("job.resumed", forced(asked.job(), asked.by(), Optional.empty()), transition);
        });
        return new Outcome.Done();
    }

    private static EventContent.Forced forced(JobName job, String by, Optional<String> reason) {
        return new EventContent.Forced(by, reason, new EventContent.OfJob(job));
    }

    private void put(PauseView pause) {
        byName.put(pause.job().text(), pause);
        meter.grow(EntrySizes.pause(pause));
    }

    private void remove(PauseView pause) {
        byName.remove(pause.job().text());
        meter.shrink(EntrySizes.pause(pause));
    }

    NavigableMap<String, PauseView> all() {
        return byName;
    }

    /** Returns about how many bytes they take. */
    long bytes() {
        return byName.values().stream().mapToLong(EntrySizes::pause).sum();
    }

    void check(Position applied) {
        byName.values().forEach(pause -> StateChecker.checkPast(pause.position(), applied, pause::toString));
    }

    void write(Writer out) {
        out.number(byName.size());
        byName.forEach((name, pause) -> out.text(name)
                .text(pause.reason())
                .text(pause.by())
                .number(pause.position().number())
                .instant(pause.at()));
    }

    /** Reads the pauses into an empty instance. */
    void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            var pause = new PauseView(Parts.job(in), in.text(), in.text(), Parts.position(in), in.instant());
            if (!byName.isEmpty() && byName.lastKey().compareTo(pause.job().text()) >= 0) {
                throw Reader.malformed("paused job " + pause.job() + " is not in the order of names");
            }
            put(pause);
        }
    }
}
