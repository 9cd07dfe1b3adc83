package dev.synod.embedded;

import dev.synod.api.Cluster;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.Coordinator;
import dev.synod.node.port.NodeStatus;
import dev.synod.service.ClusterMapper;
import dev.synod.service.ClusterSettings;
import dev.synod.service.ProblemService;
import dev.synod.sharedlog.Replica;
import dev.synod.sharedlog.SharedLogAdministration;
import dev.synod.sharedlog.SharedLogProblems;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** How an engine in this process shows itself to operators: as a replica of a database's log, or as a lone node. */
record EngineHost(
        Supplier<NodeStatus> status,
        Optional<Supplier<Cluster.Database>> database,
        List<ProblemService.Source> problems) {

    /** Not the URL: Actuator shows that only as a sensitive value. */
    private static final String DATABASE = "the application's database";

    static EngineHost of(Coordinator engine) {
        if (engine instanceof Replica replica) {
            return new EngineHost(
                    new SharedLogAdministration(replica)::status,
                    Optional.of(() -> replica.standing().asDatabase(DATABASE)),
                    List.of(new SharedLogProblems(replica::standing)));
        }
        return new EngineHost(() -> ((ClusterNode) engine).status(), Optional.empty(), List.of());
    }

    Cluster cluster() {
        var settings = new ClusterSettings(
                "embedded", new TreeMap<>(), ClusterSettings.Door.NONE, address -> {}, TreeMap::new, database);
        return new ClusterMapper(settings, status.get()).cluster();
    }
}
