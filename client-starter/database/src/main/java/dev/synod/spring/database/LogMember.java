package dev.synod.spring.database;

import dev.synod.client.SynodClient;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.embedded.EmbeddedSynodClient;
import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.Replica;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.sharedlog.jdbc.UnusableDatabaseException;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.internal.call.PhasedLifecycle;
import dev.synod.spring.internal.wiring.DatabaseMode;
import dev.synod.spring.internal.wiring.DatabaseMode.Reach;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process as one of those that apply the log in the database. It is connected while the context runs, or from a
 * bean's first request. So a checkpoint finds no connection.
 */
final class LogMember extends PhasedLifecycle implements DatabaseMode, ReplicaListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LogMember.class);

    /** How long the start waits for the state, if the database answers. */
    private static final long LOADING_SECONDS = 60;

    private final LogDatabase database;
    private final DatabaseKind kind;
    private final ReplicaSettings settings;
    private final boolean hasEndpoints;
    private final BooleanSupplier isContextClosed;
    private volatile Optional<ReplicaLoop> loop = Optional.empty();
    private volatile Optional<SessionKeeper> session = Optional.empty();
    private volatile boolean isSealed;

    /** @param hasEndpoints whether a setting, a container or a bean names a cluster */
    LogMember(
            LogDatabase database,
            DatabaseKind kind,
            ReplicaSettings settings,
            boolean hasEndpoints,
            BooleanSupplier isContextClosed) {
        super(Integer.MIN_VALUE);
        this.database = database;
        this.kind = kind;
        this.settings = settings;
        this.hasEndpoints = hasEndpoints;
        this.isContextClosed = isContextClosed;
    }

    @Override
    public Reach reach() {
        return kind.reach();
    }

    @Override
    public SynodClient connect(Supplier<SynodClient> cluster) {
        boolean hasAnswered = check();
        var next = hasEndpoints ? Optional.of(cluster.get()) : Optional.<SynodClient>empty();
        var started = ReplicaLoop.start(settings, () -> new JdbcLogStore(database), this);
        loop = Optional.of(started);
        if (hasAnswered) {
            requireState(started.replica());
            suspendUnlessRunning();
        }
        var replica = started.replica();
        var here = EmbeddedSynodClient.over(replica, () -> switch (replica.standing().condition()) {
            case LOADING, SERVING, UNREACHABLE, DAMAGED -> false;
            case OUTDATED, SEALED, STOPPED -> true;
        });
        return next.map(there -> new SealSwitch(here, there, () -> isSealed).client()).orElse(here);
    }

    /** Returns whether the database has answered. */
    private boolean check() {
        try (var store = new JdbcLogStore(database)) {
            store.check();
            return true;
        } catch (UnusableDatabaseException unusable) {
            throw new InvalidSettingException(String.valueOf(unusable.getMessage()), unusable.remedy());
        } catch (LogStoreException away) {
            LOG.debug("Synod's log is not checked: {}", away.getMessage());
            return false;
        }
    }

    private void requireState(Replica replica) {
        var status = replica.started().completeOnTimeout(replica.standing(), LOADING_SECONDS, TimeUnit.SECONDS).join();
        boolean isLasting = switch (status.condition()) {
            case LOADING, SERVING, UNREACHABLE -> false;
            case SEALED -> !hasEndpoints;
            case DAMAGED, OUTDATED, STOPPED -> true;
        };
        if (isLasting) {
            throw new InvalidSettingException(status.obstacle().orElseThrow(), "Then start this application again.");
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

    @Override
    protected synchronized void begin() {
        loop.ifPresent(ReplicaLoop::resume);
    }

    /** If the context closes, its session stays open until the beans are destroyed. */
    @Override
    protected void end() {
        if (!isContextClosed.getAsBoolean()) {
            afterWork(this::suspendUnlessRunning);
        }
    }

    private synchronized void suspendUnlessRunning() {
        if (!isRunning()) {
            loop.ifPresent(ReplicaLoop::suspend);
        }
    }

    @Override
    public void close() {
        afterWork(() -> loop.ifPresent(ReplicaLoop::close));
    }

    /** Work may outlive the application's context, and its session must be renewed until then. */
    private void afterWork(Runnable stop) {
        session.ifPresentOrElse(keeper -> keeper.afterWork(stop), stop);
    }
}
