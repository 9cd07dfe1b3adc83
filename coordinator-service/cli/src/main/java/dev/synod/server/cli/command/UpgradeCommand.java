package dev.synod.server.cli.command;

import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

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
            var done = instance.post("/v1/cluster/upgrade", Map.of(), WITHIN).orRefuse().json();
            print(done, () -> finished(done));
            return 0;
        }
        var cluster = instance.get("/v1/cluster", WITHIN);
        if (!cluster.ok()) {
            throw new IOException(instance.url() + " answered " + cluster.summary());
        }
        print(cluster.json(), () -> page(cluster.json()));
        return 0;
    }

    private static String finished(JsonNode done) {
        var behind = ids(done.path("leftBehind"));
        return "the cluster has feature level " + TextTable.text(done.path("level")) + "\n"
                + (behind.isEmpty()
                        ? ""
                        : "These observers answer no requests until they run the new release: " + behind + "\n");
    }

    private static String ids(JsonNode nodes) {
        return nodes.valueStream().map(TextTable::text).collect(Collectors.joining(", "));
    }

    static String page(JsonNode cluster) {
        var table = new TextTable("NODE", "ROLE", "STATE", "RELEASE", "SUPPORTS LEVEL");
        cluster.path("members").forEach(member -> table.row(
                TextTable.text(member.path("id")),
                TextTable.text(member.path("role")),
                TextTable.text(member.path("state")),
                TextTable.text(member.path("release")),
                TextTable.text(member.path("level"))));
        return "cluster " + TextTable.text(cluster.path("clusterId")) + ", feature level "
                + TextTable.text(cluster.path("level")) + "\n\n" + table + "\n" + next(cluster) + "\n";
    }

    /** What the operator should do next. */
    private static String next(JsonNode cluster) {
        int inForce = cluster.path("level").asInt();
        var members = cluster.path("members");
        int newest = members.valueStream().mapToInt(member -> member.path("level").asInt(0)).max().orElse(inForce);
        var unknown = nodes(members, member -> !member.path("level").isNumber());
        var old = nodes(members, member -> member.path("level").isNumber() && member.path("level").asInt() < newest);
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

    private static String nodes(JsonNode members, Predicate<JsonNode> which) {
        return members.valueStream()
                .filter(which)
                .map(member -> TextTable.text(member.path("id")))
                .collect(Collectors.joining(", "));
    }
}
