package dev.synod.server.cli.command;

import dev.synod.api.Cluster;
import dev.synod.api.TransferPresidencyRequest;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.TextTable;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Transfers the presidency to another voter. */
@Command(
        name = "transfer",
        description = "Moves the presidency to another voter, for example before you stop a machine.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:another node is president",
            "69:no instance answered; try again only with --to, or it may move back",
            "77:the instance refused; the message says why"
        },
        footer = {"", "Example: synod transfer --to 2"})
public final class TransferCommand extends InstanceCommand {

    private static final Duration WITHIN = Duration.ofSeconds(15);

    @Option(
            names = "--to",
            paramLabel = "ID",
            description = "the next president (default: the voter that has learned the most, except the president)")
    private Optional<Integer> to = Optional.empty();

    @Override
    public Integer call() throws IOException {
        var instance = instance();
        var successors = new ArrayDeque<>(to.isPresent() ? List.of(to.get()) : mostAdvancedFirst(instance));
        while (!successors.isEmpty()) {
            var request = new TransferPresidencyRequest(Optional.of(successors.remove()), Optional.empty());
            var reply = instance.post("/v1/cluster/transfer", request, WITHIN);
            if (reply.status() != 409 || successors.isEmpty()) {
                out().println("president " + TextTable.text(reply.as(Cluster.class).president()));
                return 0;
            }
            err().println("synod: " + reply.summary() + " Trying another voter."); // a sidecar cannot know who runs
        }
        err().println("synod: no other voter can become president; see synod status");
        return ExitCode.REFUSED;
    }

    private static List<Integer> mostAdvancedFirst(InstanceClient instance) throws IOException {
        return instance.get("/v1/cluster", WITHIN).as(Cluster.class).members().stream()
                .filter(member -> member.role().equals("voter") && member.state().equals("following"))
                .sorted(Comparator.comparingLong(Cluster.Member::chosenThrough).reversed())
                .map(Cluster.Member::id)
                .toList();
    }
}
