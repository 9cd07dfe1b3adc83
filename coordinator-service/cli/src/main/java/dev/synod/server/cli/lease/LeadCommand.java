package dev.synod.server.cli.lease;

import dev.synod.server.cli.command.InstanceCommand;
import dev.synod.server.cli.process.StopSignal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command while it leads an election. */
@Command(
        name = "lead",
        description = {
            "Enters an election, waits until it leads, and runs a command while it leads. Start it on several "
                    + "machines: the command runs on one of them at a time.",
            "",
            "The command finds the election's name in SYNOD_ELECTION and its fencing token in SYNOD_FENCING_TOKEN. "
                    + "Whatever the command writes to should refuse a token smaller than one it has seen.",
            "",
            "If the lead is lost, the command gets SIGTERM, and SIGKILL after a sixth of the TTL (1 to 5 s). If "
                    + "renewals fail and the TTL is 4 s or more, both come before another candidate can lead. After "
                    + "a transfer, the next leader does not wait for that. SIGTERM and Ctrl-C give the command 5 s "
                    + "to end, and then another candidate leads at once.",
            "",
            GuardedProgram.LIMITS
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "  *:the exit code of the command",
            " 69:no instance answered",
            " 74:the lead was lost while the command ran",
            " 75:it did not lead within --wait",
            " 77:the instance refused the request",
            "127:the command cannot be started",
            "143:stopped while waiting for the lead"
        },
        footer = {"", "Example: synod lead reports -- ./reports.sh"})
public final class LeadCommand extends InstanceCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "the election")
    private String election = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            preprocessor = CommandSeparatorCheck.class,
            description = "after --: the command and its arguments")
    private List<String> command = List.of();

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            defaultValue = "10s",
            description = "how long nobody else leads after this process died (default ${DEFAULT-VALUE})")
    private Duration ttl = Duration.ZERO;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            description = "how long to wait for the lead (default: without limit)")
    private Optional<Duration> wait = Optional.empty();

    @Option(
            names = "--value",
            paramLabel = "TEXT",
            description = "what others learn about this candidate, for example its URL")
    private Optional<String> value = Optional.empty();

    @Override
    public Integer call() throws Exception {
        var candidacy = new ProgramLead(ProgramSession.of(instance(), "lead", ttl), election, value.orElse(""));
        var program = new GuardedProgram("election " + election, command, err());
        return StopSignal.interrupts(() -> program.run(candidacy, wait, Map.entry("SYNOD_ELECTION", election)));
    }
}
