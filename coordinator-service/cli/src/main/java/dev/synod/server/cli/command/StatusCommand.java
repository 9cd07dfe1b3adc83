package dev.synod.server.cli.command;

import dev.synod.api.Cluster;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.output.TextTable;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Shows the cluster's status, as one of its instances sees it. */
@Command(
        name = "status",
        description = {
            "Shows the cluster's status, as one instance sees it. To find problems, use synod doctor.",
            "",
            "The president is the node that leads the cluster. Its ballot is like a term in Raft. The ledger is the log"
                    + " of changes, and a slot is a place in it. A slot is chosen when a majority has stored it, and"
                    + " applied when the node's state includes it. Observers learn the ledger, but do not vote.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:the instance is ready, or hears a president if its readiness is on another port",
            " 1:the instance is not ready",
            "69:the instance does not answer",
            "77:the instance refused; the message says why"
        })
public final class StatusCommand extends PrintingCommand {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    private static final String OBSERVER_NOTE =
            "\nThis node has no vote, and does not see whether the other voters run. Ask a voter with --url.\n";

    @Override
    public Integer call() throws IOException {
        var instance = instance();
        var reply = instance.get("/v1/cluster", WITHIN);
        var cluster = reply.as(Cluster.class);
        if (cluster.database().isPresent()) {
            var database = cluster.database().get();
            print(reply.json(), () -> page(database, cluster));
            return database.obstacle().isEmpty() ? 0 : ExitCode.FAILED;
        }
        var health = instance.get("/actuator/health/readiness", WITHIN);
        // Beyond loopback, health is on another port, for probes. Then the exit code depends on whether there is a
        // president.
        boolean isElsewhere = health.status() == 404;
        boolean isPresided = cluster.president().isPresent();
        var readiness = isElsewhere ? isPresided ? "hears its president" : "no president" : readiness(health);
        print(reply.json(), () -> page(cluster, readiness, terminal()));
        return health.ok() || (isElsewhere && isPresided) ? 0 : ExitCode.FAILED;
    }

    private static String page(Cluster.Database database, Cluster cluster) {
        return "database " + database.url() + ": " + database.obstacle().map(why -> "not ready: " + why).orElse("ready")
                + "\napplied through row " + database.row() + ", position " + cluster.appliedThrough() + "\n";
    }

    private static String readiness(HttpReply health) {
        return switch (health.status()) {
            case 200 -> "ready";
            case 503 -> "not ready";
            default -> "readiness unknown (" + health.status() + ")";
        };
    }

    static String page(Cluster cluster, String readiness, Terminal terminal) {
        var table = new TextTable("NODE", "ADDRESS", "ROLE", "STATE", "CHOSEN", "APPLIED", "LAST HEARD");
        cluster.members().forEach(member -> row(cluster, member, table));
        return """
                cluster %s, node %s: %s
                president %s, ballot %s.%s, chosen through %s, applied through %s
                ledger kept from slot %s, observers learning here: %s

                %s"""
                .formatted(
                        cluster.clusterId(),
                        cluster.self(),
                        readiness,
                        TextTable.text(cluster.president()),
                        cluster.ballot().round(),
                        cluster.ballot().node(),
                        cluster.chosenThrough(),
                        cluster.appliedThrough(),
                        cluster.firstRetained(),
                        cluster.observers(),
                        table.fitting(terminal) + observerNote(cluster));
    }

    /** The note below a table of members, if this answer of {@code GET /v1/cluster} comes from an observer. */
    static String observerNote(Cluster cluster) {
        return isOfObserver(cluster) ? OBSERVER_NOTE : "";
    }

    /** Whether this answer of {@code GET /v1/cluster} comes from a node without a vote. */
    public static boolean isOfObserver(Cluster cluster) {
        return cluster.members().stream()
                .anyMatch(member -> member.id() == cluster.self() && member.role().equals("observer"));
    }

    private static void row(Cluster cluster, Cluster.Member member, TextTable table) {
        boolean isKnown = isHeard(cluster, member.id());
        table.row(
                member.id(),
                member.address(),
                member.role(),
                member.state(),
                isKnown ? member.chosenThrough() : "-",
                member.appliedThrough(),
                isKnown ? heard(cluster, member) : "-");
    }

    /** Only the president hears from every node; the others hear from the president. */
    private static boolean isHeard(Cluster cluster, int member) {
        return cluster.president().stream()
                .allMatch(president -> president == cluster.self() || member == president || member == cluster.self());
    }

    private static String heard(Cluster cluster, Cluster.Member member) {
        if (member.id() == cluster.self()) {
            return "answers";
        }
        // An observer may hear of the president from another node, and not from the president itself.
        boolean isIndirect = isOfObserver(cluster) && cluster.president().equals(Optional.of(member.id()));
        return member.lastHeardMillis().map(millis -> millis + " ms ago").orElse(isIndirect ? "-" : "never");
    }
}
