package dev.synod.server.cli.command;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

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
        var cluster = instance.get("/v1/cluster", WITHIN).orRefuse();
        var health = instance.get("/actuator/health/readiness", WITHIN);
        // Beyond loopback, health is on another port, for probes. Then the exit code depends on whether there is a
        // president.
        boolean isElsewhere = health.status() == 404;
        boolean isPresided = cluster.json().path("president").isNumber();
        var readiness = isElsewhere ? isPresided ? "hears its president" : "no president" : readiness(health);
        print(cluster.json(), () -> page(cluster.json(), readiness, terminal()));
        return health.ok() || (isElsewhere && isPresided) ? 0 : ExitCode.FAILED;
    }

    private static String readiness(HttpReply health) {
        return switch (health.status()) {
            case 200 -> "ready";
            case 503 -> "not ready";
            default -> "readiness unknown (" + health.status() + ")";
        };
    }

    static String page(JsonNode cluster, String readiness, Terminal terminal) {
        var ballot = cluster.path("ballot");
        var table = new TextTable("NODE", "ADDRESS", "ROLE", "STATE", "CHOSEN", "APPLIED", "LAST HEARD");
        cluster.path("members").forEach(member -> row(cluster, member, table));
        return """
                cluster %s, node %s: %s
                president %s, ballot %s.%s, chosen through %s, applied through %s
                ledger kept from slot %s, observers learning here: %s

                %s"""
                .formatted(
                        cluster.path("clusterId").asString("?"),
                        TextTable.text(cluster.path("self")),
                        readiness,
                        TextTable.text(cluster.path("president")),
                        TextTable.text(ballot.path("round")),
                        TextTable.text(ballot.path("node")),
                        TextTable.text(cluster.path("chosenThrough")),
                        TextTable.text(cluster.path("appliedThrough")),
                        TextTable.text(cluster.path("firstRetained")),
                        TextTable.text(cluster.path("observers")),
                        table.fitting(terminal) + observerNote(cluster));
    }

    /** The note below a table of members, if this answer of {@code GET /v1/cluster} comes from an observer. */
    static String observerNote(JsonNode cluster) {
        return isOfObserver(cluster) ? OBSERVER_NOTE : "";
    }

    /** Whether this answer of {@code GET /v1/cluster} comes from a node without a vote. */
    public static boolean isOfObserver(JsonNode cluster) {
        return cluster.path("members").valueStream()
                .anyMatch(member -> member.path("id").equals(cluster.path("self"))
                        && member.path("role").asString("").equals("observer"));
    }

    private static void row(JsonNode cluster, JsonNode member, TextTable table) {
        boolean isKnown = isHeard(cluster, member.path("id"));
        table.row(
                TextTable.text(member.path("id")),
                TextTable.text(member.path("address")),
                TextTable.text(member.path("role")),
                TextTable.text(member.path("state")),
                isKnown ? TextTable.text(member.path("chosenThrough")) : "-",
                TextTable.text(member.path("appliedThrough")),
                isKnown ? heard(cluster, member) : "-");
    }

    /** Only the president hears from every node; the others hear from the president. */
    private static boolean isHeard(JsonNode cluster, JsonNode member) {
        var president = cluster.path("president");
        return !president.isNumber()
                || president.equals(cluster.path("self"))
                || member.equals(president)
                || member.equals(cluster.path("self"));
    }

    private static String heard(JsonNode cluster, JsonNode member) {
        var heard = member.path("lastHeardMillis");
        if (member.path("id").equals(cluster.path("self"))) {
            return "answers";
        }
        if (heard.isNumber()) {
            return heard.asLong() + " ms ago";
        }
        // An observer may hear of the president from another node, and not from the president itself.
        return isOfObserver(cluster) && member.path("id").equals(cluster.path("president")) ? "-" : "never";
    }
}
