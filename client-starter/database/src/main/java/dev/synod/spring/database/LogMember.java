package dev.synod.spring.database;

import dev.synod.client.SessionKeeper;
import dev.synod.client.SynodClient;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.sharedlog.jdbc.UnusableDatabaseException;
import dev.synod.spring.boot.DatabaseMode;
import dev.synod.spring.boot.InvalidSettingException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This process as one of those that apply the log in the database. */
final class LogMember implements DatabaseMode, ReplicaListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogMember.class);

    private final LogDatabase database;
    private final DatabaseKind kind;
    private final ReplicaSettings settings;
    private final boolean hasEndpoints;
    private final boolean isModeSet;
    private volatile Optional<ReplicaLoop> loop = Optional.empty();
    private volatile Optional<SessionKeeper> session = Optional.empty();
    private volatile boolean isSealed;

    /** @param hasEndpoints whether a setting, a container or a bean names a cluster */
    LogMember(
            LogDatabase database,
            DatabaseKind kind,
            ReplicaSettings settings,
            boolean hasEndpoints,
            boolean isModeSet) {
        this.database = database;
        this.kind = kind;
        this.settings = settings;
        this.hasEndpoints = hasEndpoints;
        this.isModeSet = isModeSet;
    }

    @Override
    public boolean isInProcess() {
        return kind.isInProcess();
    }

    @Override
    public SynodClient connect(Supplier<SynodClient> cluster) {
        check();
        var next = hasEndpoints ? Optional.of(cluster.get()) : Optional.<SynodClient>empty();
        if (kind == DatabaseKind.MEMORY) {
            LOG.warn("Synod's database is an H2 in memory: this process has a cluster of its own, for development and"
                    + " tests only. Set spring.datasource.url to a database that all instances share");
        } else {
            LOG.info("synod.client.mode is database: all instances with this database share locks, jobs and events");
        }
        var started = ReplicaLoop.start(settings, () -> new JdbcLogStore(database), this);
        loop = Optional.of(started);
        var here = EmbeddedSynodClient.over(started.replica(), () -> switch (started.replica().standing().condition()) {
            case LOADING, SERVING, UNREACHABLE -> false;
            case OUTDATED, SEALED, STOPPED -> true;
        });
        return next.map(there -> new SealSwitch(here, there, () -> isSealed).client()).orElse(here);
    }

    private void check() {
        // Other instances may use the endpoints, unless the log shows that this application has used its database.
        boolean mayMeanCluster = hasEndpoints && !isModeSet;
        try (var store = new JdbcLogStore(database)) {
            store.check();
            mayMeanCluster &= store.read(1, 1).isEmpty();
        } catch (UnusableDatabaseException unusable) {
            if (!mayMeanCluster) {
                throw new InvalidSettingException(String.valueOf(unusable.getMessage()), unusable.remedy());
            }
        } catch (LogStoreException away) {
            LOG.debug("Synod's log is not checked: {}", away.getMessage());
        }
        if (mayMeanCluster) {
            throw new InvalidSettingException(
                    "synod.client.endpoints or a container names a cluster, but with"
                            + " synod-spring-boot-starter-database this instance would use its database, and share no"
                            + " lock with those that use the cluster",
                    "Set synod.client.mode=sidecar for the cluster, or synod.client.mode=database.");
        }
    }

    @Override
    public void serve(SessionKeeper keeper) {
        session = Optional.of(keeper);
    }

    @Override
    public void chainBroken() {
        session.ifPresent(SessionKeeper::giveUp);
    }

    @Override
    public void sealed() {
        isSealed = true;
        if (hasEndpoints) {
            LOG.info("Synod's log in the database is sealed, so this instance moves to synod.client.endpoints");
        } else {
            LOG.error("Synod's log in the database is sealed. Set synod.client.endpoints to the cluster that continues"
                    + " it, and start this instance again");
        }
    }

    /** Work may outlive the application's context, and its session must be renewed until then. */
    @Override
    public void close() {
        Runnable stop = () -> loop.ifPresent(ReplicaLoop::close);
        session.ifPresentOrElse(keeper -> keeper.afterWork(stop), stop);
    }
}
