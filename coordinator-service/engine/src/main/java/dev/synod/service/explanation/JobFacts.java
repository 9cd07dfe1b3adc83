package dev.synod.service.explanation;

import dev.synod.coordination.JobView;
import dev.synod.coordination.PauseView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.CoordinationState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the replicated state knows of a job and one of its firings.
 *
 * @param firing the firing that the question is about; empty for the newest run
 * @param run the run of that firing; empty if nobody has claimed it, or if it is no longer stored
 * @param mayBeForgotten whether the firing may have had a run that is no longer stored
 * @param runs the newest runs, newest firing first
 */
public record JobFacts(
        JobName name,
        Optional<PauseView> pause,
        Optional<Instant> firing,
        Optional<RunView> run,
        boolean mayBeForgotten,
        List<RunView> runs,
        ClusterNews news) {

    private static final int MOST_RUNS = 1_000;

    /** Runs on the node's event loop. */
    public static JobFacts of(CoordinationState state, JobName name, Optional<Instant> firing) {
        var runs = state.runs(name, Optional.empty(), MOST_RUNS);
        var run = firing.isPresent() ? state.run(name, firing.get()) : runs.stream().findFirst();
        var pause = state.jobs(name.text(), "", 1).stream()
                .filter(job -> job.name().equals(name))
                .findFirst()
                .flatMap(JobView::pause);
        boolean mayBeForgotten = firing.filter(due -> state.mayHaveForgottenRun(name, due)).isPresent();
        var news = ClusterNews.of(state, "synod.runs", name.text());
        return new JobFacts(name, pause, firing, run, mayBeForgotten, runs, news);
    }
}
