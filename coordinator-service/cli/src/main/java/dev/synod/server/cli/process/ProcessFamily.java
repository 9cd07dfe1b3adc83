package dev.synod.server.cli.process;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A program and the processes that it has started. A process whose parent has ended is nobody's descendant, so all
 * inherit a variable by which they can be found. That works only on Linux, and only for processes of the same user.
 * A daemon with a session of its own is no member: others may use it too.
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
        var sessions = List.of(new LinuxProcess(ProcessHandle.current()).session(), Long.toString(program.pid()));
        var marked = ProcessHandle.allProcesses()
                .map(LinuxProcess::new)
                .filter(other -> other.hasVariable(variable) && sessions.contains(other.session()))
                .map(LinuxProcess::process);
        return withDescendants(Stream.concat(Stream.of(program.toHandle()), marked).toList());
    }

    /** Those that still run. */
    static List<ProcessHandle> alive(List<ProcessHandle> processes) {
        return processes.stream().filter(one -> one.isAlive() && !new LinuxProcess(one).isZombie()).toList();
    }

    /** Those that still run, and their descendants. Reads the system's processes once, not once for each. */
    static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
        var next = new ArrayDeque<>(alive(processes));
        var children = new HashMap<ProcessHandle, List<ProcessHandle>>();
        if (!next.isEmpty()) {
            ProcessHandle.allProcesses().forEach(process -> process.parent()
                    .ifPresent(parent -> children.computeIfAbsent(parent, first -> new ArrayList<>()).add(process)));
        }
        var found = new LinkedHashSet<ProcessHandle>();
        while (!next.isEmpty()) {
            var process = next.remove();
            if (found.add(process)) {
                next.addAll(children.getOrDefault(process, List.of()));
            }
        }
        return List.copyOf(found);
    }
}
