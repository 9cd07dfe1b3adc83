package dev.synod.server.wiring;

import dev.synod.server.cli.command.SnapshotTools;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;

/** Reads the state from a database's log as a backup, as a replica that lives for this one command. */
final class SharedLogBackup {

    private static final long SECONDS = 90;

    private SharedLogBackup() {}

    static byte[] take(SnapshotTools.Log log) throws SnapshotTools.Refusal {
        var location = locate(log.url());
        try (var loop = ReplicaLoop.start(ReplicaSettings.STANDARD, location::store, ReplicaListener.NONE)) {
            var replica = loop.replica();
            var ready = log.isToBeSealed() ? replica.seal() : replica.started();
            return ready.thenCompose(status -> replica.snapshot()).orTimeout(SECONDS, TimeUnit.SECONDS).join().bytes();
        } catch (CompletionException failed) {
            var why = failed.getCause() instanceof IllegalStateException refused
                    ? refused.getMessage()
                    : "the database has not answered within " + SECONDS + " s";
            var again = log.isToBeSealed() ? ". The log may be sealed: run this command again" : "";
            throw new SnapshotTools.Refusal("nothing was saved: " + why + again, failed);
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
