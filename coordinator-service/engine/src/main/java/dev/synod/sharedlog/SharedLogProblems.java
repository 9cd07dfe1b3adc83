package dev.synod.sharedlog;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.service.ProblemService;
import dev.synod.service.explanation.NodeProblems;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The problems of a replica of the log in a database. */
public record SharedLogProblems(Supplier<ReplicaStatus> replica) implements ProblemService.Source {

    private static final String OF_MEMORY = "Check which applications keep so many sessions, locks, events, cursors,"
            + " runs or pauses. If they need more, move to a cluster: see synod snapshot --help.";

    @Override
    public List<Item> problems() {
        var status = replica.get();
        var found = new ArrayList<Item>();
        status.obstacle().ifPresent(why -> found.add(new Item(
                status.condition() == ReplicaStatus.Condition.SEALED ? "database-sealed" : "database-not-served",
                Severity.error,
                "This instance answers no requests: " + why + ".",
                Optional.empty(),
                Optional.empty())));
        status.snapshotFailure().ifPresent(why -> found.add(new Item(
                "database-not-truncated",
                Severity.warning,
                "This instance could not store a snapshot and delete old rows of the log: " + why + ".",
                Optional.of("Mend that, or else the table synod_log grows and each start takes longer."),
                Optional.empty())));
        status.levelObstacle().ifPresent(why ->
                found.add(new Item("upgrade-unfinished", Severity.warning, why, Optional.empty(), Optional.empty())));
        NodeProblems.ofMemory(status.memory(), OF_MEMORY).ifPresent(found::add);
        return found;
    }
}
