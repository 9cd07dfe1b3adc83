package dev.synod.server.wiring;

import dev.synod.coordination.name.JobName;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.server.cli.command.SnapshotTools;
import dev.synod.sharedlog.Replica;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;

/** Reads the state from a database's log as a backup, as a replica that lives for this one command. */
final class SharedLogBackup {

    private static final long SECONDS = 90;

    /** How long a seal waits for a moment without a run. Long enough to see the session of a dead process expire. */
    private static final Duration FOR_RUNS = Duration.ofSeconds(15);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

    private SharedLogBackup() {}

    static byte[] take(SnapshotTools.Log log) throws SnapshotTools.Refusal {
        var location = locate(log.url());
        try (var loop = ReplicaLoop.start(ReplicaSettings.STANDARD, location::store, ReplicaListener.NONE)) {
            var replica = loop.replica();
            var ready = replica.started();
            if (log.isToBeSealed()) {
                ready.orTimeout(SECONDS, TimeUnit.SECONDS).join();
                awaitNoRun(replica);
                ready = replica.seal();
            }
            return ready.thenCompose(status -> replica.snapshot()).orTimeout(SECONDS, TimeUnit.SECONDS).join().bytes();
        } catch (CompletionException failed) {
            var why = failed.getCause() instanceof IllegalStateException refused
                    ? refused.getMessage()
                    : "the database has not answered within " + SECONDS + " s";
            var again = log.isToBeSealed() ? ". The log may be sealed: run this command again" : "";
            throw new SnapshotTools.Refusal("nothing was saved: " + why + again, failed);
        }
    }

    /** The cluster would take a run in progress for abandoned, and repeat it while it still runs. */
    private static void awaitNoRun(Replica replica) throws SnapshotTools.Refusal {
        long end = System.nanoTime() + FOR_RUNS.toNanos();
        while (replica.read(CoordinationState::runningJobs, FOR_RUNS).join()
                        instanceof Answer.Done<List<JobName>> running
                && !running.value().isEmpty()) {
            if (System.nanoTime() - end > 0) {
                var job = running.value().getFirst();
                throw new SnapshotTools.Refusal("the log is not sealed, since the job " + job + " is running. Pause it"
                        + " with synod jobs pause, wait for its end or abort it, and run this command again");
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }

    private static SharedLogLocation locate(String url) throws SnapshotTools.Refusal {
        var given = Binder.get(new StandardEnvironment())
                .bindOrCreate("synod.shared-log", SynodServerProperties.Database.class);
        try {
            var location = SharedLogLocation.of(
                            new SynodServerProperties.Database(url, given.username(), given.password(), given.schema()))
                    .orElseThrow(() -> new InvalidServerSettingException("--database is empty. Write a JDBC URL"));
            if (!location.check()) {
                throw new SnapshotTools.Refusal("no application has used the log in " + location + ", so nothing was"
                        + " saved. Check the URL, and SYNOD_SHAREDLOG_SCHEMA");
            }
            return location;
        } catch (InvalidServerSettingException wrong) {
            throw new SnapshotTools.Refusal(String.valueOf(wrong.getMessage()), wrong);
        }
    }
}
