package dev.synod.server.cli;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** Runs a node. This class only provides the help: {@link SynodCli} passes settings to the server unparsed. */
@Command(
        name = "server",
        description = {
            "Runs a node until SIGTERM. Without settings it is a cluster of one on http://localhost:7171 and stores "
                    + "its data in ./synod-data.",
            "",
            "With --database URL it is no node, but serves the dashboard and the API for applications that have only"
                    + " their database: docs/database.md. Also set SYNOD_SHAREDLOG_USERNAME and _PASSWORD.",
            "",
            "Settings, which may also be environment variables (SYNOD_NODE_ID=1):",
            "  --synod.node.id=1              id of this node; its data directory belongs to this id for good",
            "  --synod.cluster.members=1=host:7172,2=host:7172,3=host:7172",
            "  --synod.cluster.alone=true     founds a cluster of one also in the image, or with a port for peers",
            "  --synod.node.data-dir=DIR      directory for the node's journal and snapshots",
            "  --synod.journal.type=jpa --synod.journal.url=jdbc:postgresql://host:5432/synod",
            "                                 stores the journal in a database; also .username and .password",
            "  --synod.peer.port=7172         port for the other nodes",
            "  --synod.peer.advertised=host:7172   this node's address for the others, if it joins a running cluster",
            "  --synod.peer.ssl-bundle=NAME   TLS between nodes: docs/security.md. Needed beyond loopback, or else:",
            "  --synod.security.open=true     anyone who reaches this instance may do everything",
            "  --synod.node.role=observer     learns and does not vote; needs no disk and no id; run any number",
            "  --synod.events.per-topic=10000 how many events each topic keeps; see also .bytes-per-topic=16MB",
            "  --synod.archive.url=h2         archives events in a file; or jdbc:postgresql://host:5432/synod with",
            "                                 synod.archive.username and .password; set the same at all nodes",
            "  --synod.node.on-damage=replace if the journal is damaged, joins under a new id (default: stop)",
            "  --server.port=7171             port of the API",
            "  --server.address=127.0.0.1     address of the API; beyond loopback, set one of the next two as well",
            "  --synod.security.callers=FILE  who may do what over the API: docs/security.md",
            "  --synod.security.open=true     anyone who reaches this instance may do everything",
            "  --synod.consensus.heartbeat=50ms, --synod.consensus.patience=400ms"
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:ended by SIGTERM",
            "70:stopped by a failure; the last line says why",
            "78:a setting is wrong; the message says which, and what to change"
        })
final class ServerCommand implements Callable<Integer> {

    private static final String DATABASE = "--database";

    @SuppressWarnings("UnusedVariable") // for the help
    @Parameters(paramLabel = "--property=value", arity = "0..*", description = "settings")
    private List<String> settings = List.of();

    /** Keeps the parser from calling right settings unknown, if another one is written with a blank. */
    @SuppressWarnings("UnusedVariable")
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Replaces {@code --database URL} and {@code --database=URL} with the setting that they stand for. */
    static String[] spelledOut(String[] arguments) {
        var spelled = new ArrayList<String>();
        var rest = new ArrayDeque<>(List.of(arguments));
        while (!rest.isEmpty()) {
            var argument = rest.remove();
            boolean hasValueNext = argument.equals(DATABASE) && !rest.isEmpty() && !rest.element().startsWith("--");
            var joined = hasValueNext ? DATABASE + "=" + rest.remove() : argument;
            // An empty URL stays as it is, and is refused: it must not start a cluster of one.
            spelled.add(joined.replaceFirst("^" + DATABASE + "=(?=\\s*\\S)", "--synod.shared-log.url="));
        }
        return spelled.toArray(String[]::new);
    }

    /** Whether all arguments are settings for the server. Help options and words without dashes are not. */
    static boolean areSettings(String[] arguments) {
        return Arrays.stream(arguments).noneMatch(ServerCommand::lacksUrl) && Arrays.stream(arguments)
                .allMatch(argument -> argument.startsWith("--") && !List.of("--help", "--version").contains(argument));
    }

    private static boolean lacksUrl(String argument) {
        return argument.strip().matches(DATABASE + "=?");
    }

    @Override
    public Integer call() {
        var given = spelledOut(spec.commandLine().getParseResult().originalArgs().toArray(String[]::new));
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                Arrays.stream(given).anyMatch(ServerCommand::lacksUrl)
                        ? DATABASE + " needs a JDBC URL. If it comes from a variable, check that it is set"
                        : "write settings as --property=value, with = and no blank");
    }
}
