package dev.synod.service.explanation;

import dev.synod.api.PartitionNames;
import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.coordination.NameUse;
import java.util.List;
import java.util.Optional;

/** Finds names by which live sessions mean different things: two applications, or two schedules of a job. */
public final class NameProblems {

    private NameProblems() {}

    /** Returns the problems of the names that the viewer may read. Sessions that say the same are one problem. */
    static List<Item> of(List<NameUse.Conflict> conflicts, Viewer viewer) {
        return conflicts.stream()
                .filter(conflict -> viewer.access().allows(subject(conflict.first().use())))
                .map(NameProblems::item)
                .distinct()
                .toList();
    }

    private static Item item(NameUse.Conflict conflict) {
        var use = conflict.refused().use();
        var counted = PartitionNames.countedIn(use.name());
        if (counted.isPresent()) {
            return new Item(
                    "counts-differ",
                    Severity.warning,
                    describe(conflict),
                    Optional.of("During a deployment that changes the count, this ends with the last old instance."
                            + " Otherwise give all instances the same count."),
                    Optional.of(new Subject(Subject.Kind.election, PartitionNames.ofMembers(counted.get()))));
        }
        return use.kind() == NameUse.Kind.SCHEDULE
                ? new Item(
                        "schedules-differ",
                        Severity.warning,
                        describe(conflict),
                        Optional.of("During a deployment that changes the schedule, this ends with the last old"
                                + " instance. Otherwise give all instances the same schedule, and set its zone."),
                        Optional.of(subject(use)))
                : new Item(
                        "name-in-use",
                        Severity.error,
                        describe(conflict),
                        Optional.of("In " + use.value() + ", choose another name or set synod.client.namespace. If"
                                + " both must share it, list it in synod.client.shared-names."),
                        Optional.of(subject(use)));
    }

    /** Returns a sentence that names both values, and the session that came first. */
    public static String describe(NameUse.Conflict conflict) {
        var use = conflict.refused().use();
        var first = conflict.first();
        var counted = PartitionNames.countedIn(use.name());
        if (counted.isPresent()) {
            return "Instances with " + use.value() + " take no keys of " + counted.get() + " while session "
                    + first.session() + " has " + first.use().value() + ".";
        }
        return use.kind() == NameUse.Kind.SCHEDULE
                ? "The job " + use.name() + " does not run with the schedule and zone '" + use.value()
                        + "' while session " + first.session() + " uses '" + first.use().value() + "'."
                : "The application " + use.value() + " cannot use the " + subject(use).kind() + " " + use.name()
                        + ": the application " + first.use().value() + " uses it, in session " + first.session() + ".";
    }

    static Subject subject(NameUse use) {
        return new Subject(
                switch (use.kind()) {
                    case JOB, SCHEDULE, UNSCHEDULED, CUMULATIVE -> Subject.Kind.job;
                    case ELECTION -> Subject.Kind.election;
                    case LOCK -> Subject.Kind.lock;
                },
                use.name());
    }
}
