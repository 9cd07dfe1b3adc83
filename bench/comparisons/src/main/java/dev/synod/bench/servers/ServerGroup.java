package dev.synod.bench.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The processes of one system.
 *
 * @param start from their start until all of them served
 * @param idleMebibytes the mean resident memory of a process at that moment
 */
public record ServerGroup(String name, List<ProcessHandle> processes, Duration start, long idleMebibytes) {

    static ServerGroup serving(String name, List<ProcessHandle> processes, long startedAt) throws IOException {
        return new ServerGroup(name, processes, Duration.ofNanos(System.nanoTime() - startedAt), mebibytes(processes));
    }

    /** The mean resident memory of a process now. */
    public long mebibytes() throws IOException {
        return mebibytes(processes);
    }

    private static long mebibytes(List<ProcessHandle> processes) throws IOException {
        long kibibytes = 0;
        for (var process : processes) {
            kibibytes += Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kibibytes / 1024 / processes.size();
    }

    /** With that of their living children, in which PostgreSQL works. */
    Duration processorTime() {
        return processes.stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.children()))
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }
}
