package dev.synod.spring.fence;

import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.KeyFiringsRequest.KeyReport;
import dev.synod.api.ProblemType;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.jdbc.Routing;
import dev.synod.spring.internal.jdbc.Table;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Removes the {@link OldRows} of the guards that this process uses, once an hour, from its start until it is closed.
 * It needs feature level 13, since release 0.2.0 does not know the floor.
 *
 * @hidden
 */
public final class GuardRowSweeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(GuardRowSweeper.class);
    private static final Duration FIRST = Duration.ofMinutes(10);
    private static final Duration PERIOD = Duration.ofHours(1);

    private final List<FenceGuard> guards;
    private final Ports ports;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile Optional<Timers.Timer> next = Optional.empty();
    private volatile Set<Long> held = Set.of();
    private volatile boolean isClosed;

    /** What it uses. A sweep blocks one of the threads. */
    public record Ports(SynodClient client, SynodSession session, Timers timers, Executor threads) {}

    /** Also lets the guards ask the cluster about tokens whose rows any process may have removed. */
    public GuardRowSweeper(List<FenceGuard> guards, Ports ports) {
        this.guards = guards;
        this.ports = ports;
        var live = new LiveTokens.OfCluster(ports.client(), ports.session());
        guards.forEach(guard -> guard.confirmBy(live));
    }

    public void start() {
        sweepAfter(FIRST);
    }

    private synchronized void sweepAfter(Duration delay) {
        if (!isClosed) {
            next = Optional.of(ports.timers().after(delay, () -> ports.threads().execute(this::sweep)));
        }
    }

    private void sweep() {
        try {
            var lasting = lastingTokens();
            var used = guards.stream().filter(FenceGuard::isUsed).map(FenceGuard::table).toList();
            if (!used.isEmpty() && ports.session().session().filter(this::hasLevel).isPresent()) {
                used.forEach(table -> databases(table.dataSource())
                        .forEach(database -> sweep(new Table(database, table.schema(), table.name()), lasting)));
            }
        } catch (SynodException.Refused refused) {
            warn(refused, "Grant elections:stand for the name of this process");
        } catch (SynodException away) {
            LOG.debug("old guard rows stay until Synod answers: {}", away.getMessage());
        } finally {
            sweepAfter(PERIOD);
        }
    }

    /** Those of the leases that this process had at the last sweep too. The rows of the others are young. */
    private List<Long> lastingTokens() {
        var before = held;
        held = ports.session().tenures().stream()
                .map(tenure -> tenure.lease().fencingToken())
                .collect(Collectors.toSet());
        return held.stream().filter(before::contains).toList();
    }

    /** To read the level needs an operator's right. This report needs that level, and is for a key that nobody owns. */
    private boolean hasLevel(String session) {
        var none = Optional.of("none");
        var report = new KeyReport(
                none,
                Optional.of(1L),
                Optional.of("1970-01-01T00:00:00Z"),
                Optional.of("taken"),
                Optional.empty(),
                Optional.empty());
        var process = session.substring(0, session.lastIndexOf('@'));
        try {
            ports.client()
                    .reportKeys(process, "none", new KeyFiringsRequest(
                            Optional.of(session), none, Optional.of(List.of(report))));
            return true;
        } catch (SynodException.Refused refused) {
            if (refused.type() == ProblemType.NOT_UPGRADED || refused.type() == ProblemType.NOT_FOUND) {
                return false;
            }
            throw refused;
        }
    }

    /** This thread has no tenant, so a routing {@code DataSource} stands for all of its targets. */
    private static Stream<DataSource> databases(DataSource database) {
        return Routing.hasTargets(database) ? Routing.targets(database).stream() : Stream.of(database);
    }

    private void sweep(Table table, List<Long> lasting) {
        var rows = new OldRows(table);
        try {
            rows.keep(lasting);
            var after = Optional.of("");
            while (after.isPresent() && !isClosed) {
                after = rows.removeAfter(after.get());
            }
        } catch (RuntimeException failed) {
            warn(failed, "If the database is no standby, grant DELETE on " + table.qualified());
        }
    }

    private void warn(RuntimeException failed, String remedy) {
        LOG.atLevel(hasWarned.getAndSet(true) ? Level.DEBUG : Level.WARN)
                .log("old guard rows could not be removed, which is tried again each hour. {}: {}",
                        remedy, failed.getMessage());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        next.ifPresent(Timers.Timer::cancel);
    }
}
