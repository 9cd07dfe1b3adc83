package dev.synod.server.cli.command;

import dev.synod.api.AddMemberRequest;
import dev.synod.api.Cluster;
import dev.synod.api.Members;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the members of the cluster, adds a node, or removes one. */
@Command(
        name = "members",
        description = {
            "Shows the members of the cluster and pending changes; adds a node, or removes one.",
            "",
            "Start a new node first, with the present members and its own address. After add, it catches up and "
                    + "then votes. The cluster makes one change at a time."
        },
        synopsisSubcommandLabel = "[add | remove | settle | check]",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:done, or in progress",
            "69:no instance answered",
            "77:the instance refused; the message says why"
        },
        footer = {
            "",
            "Example, a fourth node:",
            "  synod server --synod.node.id=4 --synod.peer.advertised=10.0.0.4:7172 \\",
            "      --synod.cluster.members=1=10.0.0.1:7172,2=10.0.0.2:7172,3=10.0.0.3:7172",
            "  synod members add 4 10.0.0.4:7172",
            "  synod members remove 2",
            "  synod members settle 10.0.0.1:7172 10.0.0.3:7172 10.0.0.4:7172"
        },
        subcommands = {MembersCommand.Add.class, MembersCommand.Remove.class, SettleCommand.class, CheckCommand.class})
public final class MembersCommand extends PrintingCommand {

    private static final String PATH = "/v1/cluster/members";

    /** The server needs up to six seconds for the change, and five to learn its result. */
    private static final Duration WITHIN = Duration.ofSeconds(15);

    @Override
    public Integer call() throws IOException {
        var reply = instance().get(PATH, WITHIN).orRefuse();
        var note = isJson() ? "" : observerNote(this);
        print(reply, Members.class, members -> page(members, terminal()) + note);
        return 0;
    }

    /** Shows the members after a change, which has succeeded whether they can be read or not. */
    static int show(HttpReply reply, PrintWriter out) {
        reply.orRefuse().ifReadable(Members.class).ifPresent(members -> out.print(page(members, terminal())));
        out.flush();
        return 0;
    }

    private static int showWithNote(HttpReply reply, InstanceCommand verb) throws IOException {
        show(reply, verb.out());
        verb.out().print(observerNote(verb));
        verb.out().flush();
        return 0;
    }

    private static String observerNote(InstanceCommand verb) throws IOException {
        return verb.readForHint("/v1/cluster", Cluster.class).map(StatusCommand::observerNote).orElse("");
    }

    private static String page(Members all, Terminal terminal) {
        var members = new TextTable("NODE", "ADDRESS", "ROLE", "STATE");
        all.members().forEach(member -> members.row(member.id(), member.address(), member.role(), member.state()));
        var changes = all.changes().stream()
                .map(change -> "in progress: %s node %s, %s\n".formatted(change.change(), change.id(), change.state()))
                .collect(Collectors.joining());
        return members.fitting(terminal) + changes;
    }

    /** Adds a node. */
    @Command(
            name = "add",
            description = "Adds a node to the cluster. It catches up and then votes.",
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:done, or in progress",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            })
    static final class Add extends InstanceCommand {

        @Parameters(
                index = "0",
                paramLabel = "ID",
                description = "the new node's synod.node.id; no member may have had it before")
        private int id;

        @Parameters(index = "1", paramLabel = "HOST:PORT", description = "the new node's synod.peer.advertised")
        private String address = "";

        @Override
        public Integer call() throws IOException {
            var request = new AddMemberRequest(Optional.of(id), Optional.of(address), Optional.empty());
            return showWithNote(instance().post(PATH, request, WITHIN), this);
        }
    }

    /** Removes a node. */
    @Command(
            name = "remove",
            description = "Removes a member. Its id cannot be used again.",
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:done; the node may be stopped",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            })
    static final class Remove extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "ID", description = "id of the member")
        private int id;

        @Override
        public Integer call() throws IOException {
            instance().delete(PATH + "/" + id, WITHIN).orRefuse();
            var rest = readForHint(PATH).filter(HttpReply::ok);
            if (rest.isPresent()) {
                return showWithNote(rest.get(), this);
            }
            out().println("Node " + id + " is removed. synod members shows the others.");
            return 0;
        }
    }
}
