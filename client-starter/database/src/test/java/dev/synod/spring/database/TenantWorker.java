package dev.synod.spring.database;

import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.spring.Fenced;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Counts up for each tenant that its instance owns, and writes to a file which come and go. */
class TenantWorker implements PartitionListener {

    private final JdbcTemplate jdbc;
    private final Path notes;
    private final Duration work;
    private final Map<String, Long> lastCallEnded = new ConcurrentHashMap<>();
    private volatile long stopBegan;

    TenantWorker(JdbcTemplate jdbc, @Value("${worker.notes}") String notes, @Value("${worker.work}") Duration work) {
        this.jdbc = jdbc;
        this.notes = Path.of(notes);
        this.work = work;
    }

    /** If this file appears, the process stops itself in its next call, between the read and the write. */
    static Path halt(Path notes) {
        return Path.of(notes + ".halt");
    }

    /** Writes a number twice if two owners overlap. */
    @Partitioned(name = "tenants", keys = "${worker.tenants}")
    @Scheduled(fixedDelayString = "${worker.delay}")
    @Transactional
    @Fenced
    public void count() throws IOException {
        var tenant = CurrentLease.partition().key();
        long last = jdbc.queryForList("select max(n) from step where tenant = ?", Long.class, tenant).stream()
                .filter(found -> found != null)
                .findAny()
                .orElse(0L);
        if (Files.deleteIfExists(halt(notes))) {
            note("halted", tenant, CurrentLease.fencingToken());
            new ProcessBuilder("kill", "-STOP", "" + ProcessHandle.current().pid()).start().onExit().join();
        }
        BranchFaults.pass(work);
        jdbc.update("insert into step values (?, ?, ?, ?)", tenant, last + 1, CurrentLease.fencingToken(), "" + notes);
        lastCallEnded.put(tenant, System.currentTimeMillis());
    }

    @EventListener(ContextClosedEvent.class)
    public void stops() {
        stopBegan = System.currentTimeMillis();
    }

    @Override
    public void assigned(Partition partition) {
        note("assigned", partition.key(), System.currentTimeMillis());
    }

    /** With the time from which the key could move, if the instance stops. */
    @Override
    public void revoked(Partition partition) {
        note("revoked", partition.key(), Math.max(stopBegan, lastCallEnded.getOrDefault(partition.key(), 0L)));
    }

    private void note(String what, String tenant, long number) {
        try {
            Files.writeString(notes, what + " " + tenant + " " + number + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The URL of the database, and then settings. */
    public static void main(String[] arguments) throws IOException {
        Branch.start(arguments[0], List.of(TenantWorker.class), Arrays.copyOfRange(arguments, 1, arguments.length));
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0); // the test has gone
    }
}
