package dev.synod.server.cli.command;

import dev.synod.api.FoundRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Founds a new cluster although a member has never started. */
@Command(
        name = "found",
        description = {
            "Founds a new cluster although some of its first members have never started.",
            "A cluster founds itself when all of them have started for the first time. Ask the member with the lowest"
                    + " id of the others. Those that were left out vote as soon as they have started and caught up."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:the cluster is founded",
            "69:no instance answered",
            "77:the instance refused; the message says why"
        },
        footer = {"", "Example: synod found --without 3"})
public final class FoundCommand extends InstanceCommand {

    private static final Duration WITHIN = Duration.ofSeconds(15);

    @Option(
            names = "--without",
            paramLabel = "ID",
            required = true,
            split = ",",
            description = "members that have never started; never one that has voted")
    private List<Integer> without = List.of();

    @Override
    public Integer call() throws IOException {
        instance().post("/v1/cluster/founding", new FoundRequest(Optional.of(without)), WITHIN).orRefuse();
        out().println("founded without " + without);
        return 0;
    }
}
