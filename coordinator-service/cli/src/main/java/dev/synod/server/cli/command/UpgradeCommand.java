package dev.synod.server.cli.command;

import dev.synod.api.Cluster;
import dev.synod.api.FinishedUpgrade;
import dev.synod.api.UpgradeRequest;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows which release each member runs and what to do next, and finishes an upgrade. */
@Command(
        name = "upgrade",
        description = {
            "Shows which release each member runs, and what to do next to upgrade the cluster.",
            "Start the new release on one node after the other. Until you finish the upgrade, each node can go back to"
                    + " the old release. With --finish, the cluster begins to use what only the new release supports."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:the members are shown, or the upgrade is finished",
            "69:no instance answered",
            "77:the cluster refused to finish the upgrade; the message says why"
        },
        footer = {"", "Example: synod upgrade --finish"})
public final class UpgradeCommand extends PrintingCommand {

    private static final Duration WITHIN = Duration.ofSeconds(15);

    @Option(names = "--finish", description = "finish the upgrade. There is no way back to the old release after this")
    private boolean finish;

    @Override
    public Integer call() throws IOException {
        var instance = instance();
        if (finish) {
            var done = instance.post("/v1/cluster/upgrade", new UpgradeRequest(Optional.empty()), WITHIN);
            print(done, FinishedUpgrade.class, UpgradeCommand::finished);
            return 0;
        }
        var cluster = instance.get("/v1/cluster", WITHIN);
        if (!cluster.ok()) {
            throw new IOException(instance.url() + " answered " + cluster.summary());
        }
        print(cluster, Cluster.class, UpgradeCommand::page);
        return 0;
    }

    private static String finished(FinishedUpgrade done) {
        var behind = done.leftBehind().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return "the cluster has feature level " + done.level() + "\n"
                + (behind.isEmpty()
                        ? ""
                        : "These observers answer no requests until they run the new release: " + behind + "\n");
    }

    static String page(Cluster cluster) {
        if (cluster.database().isPresent()) {
            return "The log in the database has feature level " + cluster.level() + ". There are no nodes.\n";
        }
        var table = new TextTable("NODE", "ROLE", "STATE", "RELEASE", "SUPPORTS LEVEL");
        cluster.members().forEach(member ->
                table.row(member.id(), member.role(), member.state(), member.release(), member.level()));
        return "cluster " + cluster.clusterId() + ", feature level " + cluster.level() + "\n\n" + table + "\n"
                + next(cluster) + "\n";
    }

    /** What the operator should do next. */
    private static String next(Cluster cluster) {
        int inForce = cluster.level();
        var members = cluster.members();
        int newest = members.stream().mapToInt(member -> member.level().orElse(0)).max().orElse(inForce);
        var unknown = nodes(members, member -> member.level().isEmpty());
        var old = nodes(members, member -> member.level().orElse(newest) < newest);
        if (!unknown.isEmpty()) {
            return "This instance does not know the release of node " + unknown
                    + ". If that node is stopped, start it. If it runs, ask it or the president with --url.";
        }
        if (newest <= inForce) {
            return "No member supports a higher level. To upgrade, start the new release on one node after the other.";
        }
        return old.isEmpty()
                ? "All members support level " + newest + ". Finish the upgrade with: synod upgrade --finish"
                : "Next, start the new release on node " + old + ", one after the other.";
    }

    private static String nodes(List<Cluster.Member> members, Predicate<Cluster.Member> which) {
        return members.stream()
                .filter(which)
                .map(member -> String.valueOf(member.id()))
                .collect(Collectors.joining(", "));
    }
}
