package dev.synod.service;

import dev.synod.api.ProblemList;
import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemType;
import dev.synod.api.Subject;
import dev.synod.api.operator.Checkup;
import dev.synod.node.port.NodeRelease;
import dev.synod.paxos.NodeId;
import dev.synod.service.RequestContext.Consistency;
import dev.synod.service.explanation.ApplicationFacts;
import dev.synod.service.explanation.ApplicationProblems;
import dev.synod.service.explanation.ForeignNames;
import dev.synod.service.explanation.JobClock;
import dev.synod.service.explanation.JobProblems;
import dev.synod.service.explanation.NodeProblems;
import dev.synod.service.explanation.PartitionProblems;
import dev.synod.service.explanation.Viewer;
import dev.synod.service.explanation.WorkGauges;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists what somebody should look at now. Asks no other node. */
public final class ProblemService {

    private final NodeClient node;
    private final JobClock clock;
    private final Supplier<SortedMap<NodeId, NodeRelease>> releases;
    private final List<Source> others;

    /**
     * @param clock for how long something has lasted
     * @param releases of this node and of those that it is connected to
     * @param others know problems that the node does not, such as those of an archive
     */
    public ProblemService(
            NodeClient node,
            JobClock clock,
            Supplier<SortedMap<NodeId, NodeRelease>> releases,
            List<Source> others) {
        this.node = node;
        this.clock = clock;
        this.releases = releases;
        this.others = List.copyOf(others);
    }

    /** A part of the process that can have problems. */
    @FunctionalInterface
    public interface Source {

        List<Item> problems();
    }

    /** Returns the problems of this node, of the members it hears from, and of the things that the caller may read. */
    public Result<ProblemList> problems(Viewer.ReadAccess access, RequestContext request) {
        var viewer = new Viewer(clock.instant(), access);
        var silent = node.silentSessions(request);
        Result<ProblemList> listed = node.show(
                Consistency.LOCAL,
                state -> ApplicationFacts.of(state, silent),
                (facts, position) -> new Result.Ok<>(list(ofApplications(facts, viewer)), position),
                request);
        if (listed instanceof Result.Failed<ProblemList> failed && isOwnProblem(failed)) {
            return new Result.Ok<>(list(List.of()), failed.position().orElseThrow());
        }
        return listed;
    }

    /** Returns the problems and gauges of one application. Fails if this instance may lack the newest state. */
    Result<Checkup> checkup(String application, Viewer.ReadAccess access, RequestContext request) {
        var silent = node.silentSessions(request);
        return node.show(
                Consistency.LINEARIZABLE,
                state -> Map.entry(ApplicationFacts.of(state, silent), ForeignNames.of(state, application)),
                (seen, position) -> new Result.Ok<>(checkup(seen.getKey(), seen.getValue(), access), position),
                request);
    }

    private Checkup checkup(ApplicationFacts facts, ForeignNames foreign, Viewer.ReadAccess access) {
        var scope = new ApplicationScope(foreign, access);
        var problems = ofApplications(facts, new Viewer(clock.instant(), access)).stream()
                .filter(problem -> !foreign.has(problem))
                .toList();
        var cursors = facts.behind().stream().filter(scope::has).limit(WorkGauges.MOST_CURSORS).toList();
        return new Checkup(
                access.allows(new Subject(Subject.Kind.cluster, ""))
                        ? list(problems).problems()
                        : problems.stream()
                                .filter(problem -> problem.about().isPresent())
                                .sorted(Comparator.comparing(Item::severity))
                                .toList(),
                Stream.of(
                                WorkGauges.ofJobs(facts.jobs(), clock, scope::has),
                                WorkGauges.ofCursors(cursors, clock.instant()))
                        .flatMap(List::stream)
                        .toList());
    }

    private List<Item> ofApplications(ApplicationFacts facts, Viewer viewer) {
        return Stream.of(
                        ApplicationProblems.of(facts, viewer),
                        JobProblems.of(facts.jobs(), clock, viewer),
                        PartitionProblems.of(facts.partitions(), clock, viewer))
                .flatMap(List::stream)
                .toList();
    }

    /** Whether nobody can read this node's state now, for a reason that its own problems name. */
    private boolean isOwnProblem(Result.Failed<ProblemList> failed) {
        return node.status().filter(status -> status.storage().stalled()).isPresent()
                || failed.problem().type().equals(ProblemType.NOT_SERVING.urn());
    }

    private ProblemList list(List<Item> ofApplications) {
        return new ProblemList(Stream.of(
                        node.status().stream().flatMap(status -> NodeProblems.of(status, releases.get()).stream()),
                        others.stream().flatMap(other -> other.problems().stream()),
                        ofApplications.stream())
                .flatMap(items -> items)
                .sorted(Comparator.comparing(Item::severity))
                .toList());
    }
}
