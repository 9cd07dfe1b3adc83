package dev.synod.spring.boot;

import dev.synod.spring.DistributedLock;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Otherwise;
import dev.synod.spring.aop.CurrentLease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An application with four jobs, each of which works until the file {@code end} exists. A job holds a lock of the
 * operating system meanwhile, so a second one notices it. The file {@code story} tells what has happened.
 */
@EnableAutoConfiguration
@EnableScheduling
class LongJobs {

    private final Path directory;
    private final String process;
    private final LockProvider shedLock;

    LongJobs(
            @Value("${directory}") String directory,
            @Value("${synod.client.process}") String process,
            LockProvider shedLock) {
        this.directory = Path.of(directory);
        this.process = process;
        this.shedLock = shedLock;
    }

    public static void main(String[] settings) {
        new SpringApplicationBuilder(LongJobs.class).web(WebApplicationType.NONE).run(settings);
    }

    @Scheduled(fixedDelay = 1_000)
    public void tick() {
        tell("ticks");
    }

    @Scheduled(fixedDelay = 500)
    @DistributedLock(name = "locked", waitAtMost = "0s", otherwise = Otherwise.SKIP)
    public void locked() {
        work("locked");
    }

    @Scheduled(fixedDelay = 500)
    @LeaderOnly("led")
    public void led() {
        work("led");
    }

    @Scheduled(fixedRate = 1_000)
    @OncePerCluster("once")
    public void once() {
        if (CurrentLease.run().attempt() > 1) {
            tell("repeats a run");
        }
        work("once");
    }

    @Scheduled(fixedDelay = 500)
    public void migrated() {
        Runnable task = () -> work("migrated");
        var lock = new LockConfiguration(Instant.now(), "migrated", Duration.ofHours(1), Duration.ZERO);
        new DefaultLockingTaskExecutor(shedLock).executeWithLock(task, lock);
    }

    /** Ignores interrupts, as JDBC does. */
    private void work(String job) {
        try (var file = FileChannel.open(directory.resolve(job), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            tell((file.tryLock() == null ? "joins " : "begins ") + job);
            while (!Files.exists(directory.resolve("end"))) {
                Thread.interrupted();
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
            tell("ends " + job);
        } catch (OverlappingFileLockException inThisProcess) {
            tell("joins " + job);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void tell(String what) {
        try {
            Files.writeString(directory.resolve("story"), process + " " + what + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
