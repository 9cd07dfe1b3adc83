package dev.synod.service.explanation;

import dev.synod.api.PartitionNames;
import dev.synod.api.ProblemList;
import dev.synod.api.Subject;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.state.CoordinationState;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jobs, elections and sessions that belong to other applications than one. A name that no open session uses is
 * nobody's, so its problems concern all: else nobody would tell that all instances of a job are gone.
 */
public record ForeignNames(Set<Subject> names) {

    /** Runs on the node's event loop. */
    public static ForeignNames of(CoordinationState state, String application) {
        var owned = Stream.of(NameUse.Kind.JOB, NameUse.Kind.ELECTION)
                .flatMap(kind -> state.uses(kind).stream())
                .filter(by -> PartitionNames.countedIn(by.use().name()).isEmpty())
                .toList();
        var others = owned.stream()
                .filter(by -> !by.use().value().equals(application))
                .map(NameUse.By::session)
                .collect(Collectors.toSet());
        if (others.isEmpty()) {
            return new ForeignNames(Set.of());
        }
        var declared = Stream.of(NameUse.Kind.SCHEDULE, NameUse.Kind.UNSCHEDULED)
                .flatMap(kind -> state.uses(kind).stream());
        var byOwner = Stream.concat(owned.stream(), declared).collect(Collectors.partitioningBy(
                by -> others.contains(by.session()),
                Collectors.mapping(by -> NameProblems.subject(by.use()), Collectors.toSet())));
        var names = new HashSet<>(byOwner.getOrDefault(true, Set.of()));
        names.removeAll(byOwner.getOrDefault(false, Set.of()));
        others.forEach(session -> names.add(new Subject(Subject.Kind.session, session.toString())));
        return new ForeignNames(names);
    }

    public boolean hasListener(String listener) {
        return names.contains(new Subject(Subject.Kind.election, ApplicationFacts.LISTENER + listener));
    }

    /** Whether a problem is one of theirs. A full topic stops its publishers too, so that is not its listener's. */
    public boolean has(ProblemList.Item problem) {
        return problem.about().filter(names::contains).isPresent()
                || (problem.severity() != ProblemList.Severity.error
                        && problem.listener().filter(this::hasListener).isPresent());
    }
}
