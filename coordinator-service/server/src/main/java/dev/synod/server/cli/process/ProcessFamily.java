package dev.synod.server.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A program and the processes that it has started. A process whose parent has ended is nobody's descendant, so all
 * inherit a variable by which they can be found. That works only on Linux, and only for processes of the same user.
 *
 * @param variable has a name of its own for each family, so that one family can be part of another
 */
public record ProcessFamily(Process program, String variable) {

    /** Starts the program. */
    public static ProcessFamily start(ProcessBuilder builder) throws IOException {
        var variable = "SYNOD_FAMILY_" + UUID.randomUUID().toString().replace("-", "");
        builder.environment().put(variable, "1");
        return new ProcessFamily(builder.start(), variable);
    }

    /** The processes that run now. The program is the first, unless it has ended. */
    public List<ProcessHandle> members() {
        var marked = ProcessHandle.allProcesses().filter(this::hasVariable);
        return ProcessTermination.withDescendants(Stream.concat(Stream.of(program.toHandle()), marked).toList());
    }

    private boolean hasVariable(ProcessHandle process) {
        var environment = Path.of("/proc", Long.toString(process.pid()), "environ");
        try {
            return new String(Files.readAllBytes(environment), StandardCharsets.ISO_8859_1).contains(variable + "=");
        } catch (IOException endedOrForeign) {
            return false;
        }
    }
}
