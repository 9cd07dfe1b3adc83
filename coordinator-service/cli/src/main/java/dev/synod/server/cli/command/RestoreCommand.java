package dev.synod.server.cli.command;

import dev.synod.server.cli.process.ExitCode;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates the data directory of a new cluster's node from a snapshot. */
@Command(
        name = "restore",
        description = {
            "Creates a node of a new cluster from a snapshot. Run it once for each node of the new cluster, "
                    + "with the same file, the same cluster id and the same members. Then start the nodes with these "
                    + "settings.",
            "",
            "The new cluster's fencing tokens begin at the microseconds since 1970, above all earlier ones. "
                    + "Never start the old cluster again: the new one does not know what the old one granted after the "
                    + "snapshot. For the same reason, stop the applications before the new cluster starts."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:the node is ready to start", " 1:no node was created; the message says why"},
        footer = {
            "",
            "Example, the first of three nodes:",
            "  synod restore backup.snapshot --data-dir ./synod-data --cluster-id orders-2 --node-id 1 \\",
            "      --members 1=10.0.0.1:7172,2=10.0.0.2:7172,3=10.0.0.3:7172"
        })
public final class RestoreCommand implements Callable<Integer> {

    private final SnapshotTools backups;

    @Parameters(index = "0", paramLabel = "FILE", description = "a file from synod snapshot")
    private Path file = Path.of("synod.snapshot");

    @Option(
            names = "--data-dir",
            required = true,
            paramLabel = "DIR",
            description = "data directory of the node; empty or new")
    private Path directory = Path.of("synod-data");

    @Option(
            names = "--cluster-id",
            required = true,
            paramLabel = "ID",
            description = "id of the new cluster; it must differ from the old cluster's, so that their nodes never "
                    + "connect")
    private String cluster = "";

    @Option(names = "--node-id", required = true, paramLabel = "ID", description = "id of this node, one of --members")
    private int node;

    @Option(
            names = "--members",
            required = true,
            paramLabel = "MEMBERS",
            description = "all nodes of the new cluster, as 1=host:7172,2=host:7172,3=host:7172")
    private String members = "";

    @Option(
            names = "--above",
            paramLabel = "TOKEN",
            description = "only if a clock is wrong, or was when the last cluster began: the largest fencing token "
                    + "that you know of that cluster. Give the same one for each node")
    private long above;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    public RestoreCommand(SnapshotTools backups) {
        this.backups = backups;
    }

    @Override
    public Integer call() {
        try {
            long through = backups.restore(new SnapshotTools.Wanted(file, directory, cluster, node, members, above));
            spec.commandLine().getOut().println("""
                    node %d of cluster %s is created in %s. Its slots begin above %d.
                    Start the node with
                      synod server --synod.cluster.id=%s --synod.node.id=%d --synod.node.data-dir=%s \\
                          --synod.cluster.members=%s"""
                    .formatted(node, cluster, directory, through,
                            quoted(cluster), node, quoted(directory.toString()), quoted(members)));
            return 0;
        } catch (SnapshotTools.Refusal refusal) {
            spec.commandLine().getErr().println("synod: " + refusal.getMessage());
            return ExitCode.FAILED;
        }
    }

    /** Quotes a value for a shell, if it needs that. */
    private static String quoted(String value) {
        return value.matches("[\\w./:,=@+-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
