package dev.synod.service;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionNames;
import dev.synod.api.Subject;
import dev.synod.api.operator.ApplicationWork;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.service.explanation.ForeignNames;
import dev.synod.service.explanation.JobCalendar;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.PartitionFacts;
import dev.synod.service.explanation.Viewer;
import java.time.Instant;
import java.util.List;

/** What concerns an application: all that it may read, unless only other applications use it. */
record ApplicationScope(ForeignNames foreign, Viewer.ReadAccess access) {

    /** Longer listings are for the dashboard, which has pages. */
    private static final int MOST = 1_000;

    private static final int FIRINGS = 10;

    boolean has(JobName job) {
        return has(new Subject(Subject.Kind.job, job.text()));
    }

    boolean has(CursorView cursor) {
        return has(new Subject(Subject.Kind.topic, cursor.topic().text()))
                && !foreign.hasListener(cursor.consumer().text());
    }

    private boolean has(Subject subject) {
        return access.allows(subject) && !foreign.names().contains(subject);
    }

    /** What the state has of the work of all applications. */
    record Facts(List<JobHistory> jobs, List<CursorView> cursors, List<PartitionGroup> groups, ForeignNames foreign) {

        /** Runs on the node's event loop. */
        static Facts of(CoordinationState state, String application) {
            return new Facts(
                    JobCalendar.histories(state),
                    state.cursors().topics("", "", MOST).stream()
                            .flatMap(topic -> state.cursors(topic).stream())
                            .limit(MOST)
                            .toList(),
                    state.partitionGroups("").stream().map(group -> PartitionFacts.of(state, group)).toList(),
                    ForeignNames.of(state, application));
        }
    }

    ApplicationWork work(Facts facts, JobService service, JobClock clock) {
        return new ApplicationWork(
                facts.jobs().stream()
                        .filter(job -> has(job.name()))
                        .map(job -> new ApplicationWork.JobWithFirings(
                                service.summary(job),
                                JobService.page(clock.calendar(job), Instant.MAX, FIRINGS).firings()))
                        .toList(),
                facts.cursors().stream().filter(this::has).map(CursorBodies::cursor).toList(),
                facts.groups().stream()
                        .filter(one -> has(new Subject(Subject.Kind.election, PartitionNames.ofMembers(one.group()))))
                        .toList());
    }
}
