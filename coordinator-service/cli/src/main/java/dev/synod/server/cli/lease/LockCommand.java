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

/** Runs a command while it holds a lock. */
@Command(
        name = "lock",
        description = {
            "Runs a command while holding a lock. The command finds the lock's name in SYNOD_LOCK and its fencing "
                    + "token in SYNOD_FENCING_TOKEN. Whatever the command writes to should refuse a "
                    + "token smaller than one it has seen.",
            "",
            "The lock is renewed while the command runs. If the lock is lost, the command gets SIGTERM, and "
                    + "SIGKILL after a sixth of the TTL (1 to 5 s). If renewals fail and the TTL is 4 s or more, "
                    + "both come before another client can get the lock. SIGTERM and Ctrl-C give the command 5 s to "
                    + "end, then release the lock.",
            "",
            GuardedProgram.LIMITS
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " *:the exit code of the command",
            "69:no instance answered",
            "74:the lock was lost while the command ran",
            "75:the lock was not free within --wait",
            "77:the instance refused the request",
            "127:the command cannot be started",
            "143:stopped while waiting for the lock"
        },
        footer = {"", "Example: synod lock nightly-report --wait 1m -- ./report.sh"})
public final class LockCommand extends InstanceCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "the lock")
    private String lock = "";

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
            defaultValue = "30s",
            description = "how long the lock stays taken after its holder died (default ${DEFAULT-VALUE})")
    private Duration ttl = Duration.ZERO;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "0s",
            description = "how long to wait in the lock's queue (default ${DEFAULT-VALUE}: not at all)")
    private Duration wait = Duration.ZERO;

    @Override
    public Integer call() throws Exception {
        var hold = new ProgramLock(ProgramSession.of(instance(), "lock", ttl), lock);
        var program = new GuardedProgram("lock " + lock, command, err());
        return StopSignal.interrupts(() -> program.run(hold, Optional.of(wait), Map.entry("SYNOD_LOCK", lock)));
    }
}
