package dev.synod.sharedlog;

import dev.synod.api.clock.FirstPositions;
import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.SessionId;
import dev.synod.invariant.InvariantViolation;
import dev.synod.node.request.Expirations;
import dev.synod.paxos.FeatureLevel;
import dev.synod.sharedlog.LogStore.NewRow;
import dev.synod.sharedlog.LogStore.Row;
import dev.synod.sharedlog.LogStore.RowId;
import dev.synod.sharedlog.LogStore.StoredSnapshot;
import dev.synod.sharedlog.ReplicaStatus.Condition;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * The work of a replica: decides on the next call of the database, and applies the rows that it returns. It does no I/O
 * itself, and has one call under way at a time.
 *
 * <p>Spec: {@code SharedLog.tla}, actions Read and Load.
 */
final class LogReader implements LogState.Listener {

    /** The most rows that one call returns. */
    static final int PAGE = 256;

    private static final Logger LOG = System.getLogger(Replica.class.getName());

    private static final String SEALED = "the log in the database is sealed, and a cluster continues it. Send requests"
            + " to the cluster's nodes: an application needs synod.client.endpoints";

    private static final String LOADING = "this instance still loads the state from the database";

    private static final String BROKEN = "the log in the database does not continue what this instance has read, so it"
            + " loads the state again";

    /** A call of the database. It returns what the reader does with the result. */
    @FunctionalInterface
    interface Call {

        LongConsumer perform(LogStore store);
    }

    private final ReplicaSettings settings;
    private final Replica.Ports ports;
    private final LogState log = new LogState();
    private final RecentDigests digests = new RecentDigests();
    private final LogExpiry expiry = new LogExpiry();
    private final ReplicaRequests requests = new ReplicaRequests(this::whyLate);
    private final ReadPace pace;
    private final LogUpgrade upgrade;
    private final LogRecovery recovery;
    private final CallFailures failures = new CallFailures();

    private Condition condition = Condition.LOADING;
    private String obstacle = LOADING;

    /** Whether the next call loads the newest snapshot: at the start, and if the rows do not continue the state. */
    private boolean needsSnapshot = true;

    /**
     * Whether this replica has answered requests from its state. Only then can a session rely on a row that the
     * database loses. Until then, the state may be far in the past.
     */
    private boolean hasServed;

    /** Whether the last call has read to the end of the log. Only then does this replica append. */
    private boolean isAtEnd;

    /** The mark of the row that this replica has sent, until it reads that row back. */
    private OptionalLong sent = OptionalLong.empty();

    /** Whether {@link #applied} is called for the row {@link #sent}, whose requests wait in this replica. */
    private boolean isApplyingOwnRow;

    /** Whether a row's writer has computed other outcomes. Nothing is answered until the replicas agree again. */
    private boolean hasDiverged;

    private boolean isSealWanted;
    private long now;
    private volatile FirstPositions firstPositions = FirstPositions.ONE;

    /** The database's time when the monotonic clock was 0, by the newest own row. The rows of others may be old. */
    private volatile Optional<Instant> databaseOrigin = Optional.empty();

    LogReader(ReplicaSettings settings, Replica.Ports ports) {
        this.settings = settings;
        this.ports = ports;
        pace = new ReadPace(ports.clock().nanos());
        upgrade = new LogUpgrade(settings.level(), log);
        recovery = new LogRecovery(settings.restored(), log);
    }

    LogState log() {
        return log;
    }

    ReplicaRequests requests() {
        return requests;
    }

    Expirations times() {
        return expiry.times();
    }

    ReadPace pace() {
        return pace;
    }

    LogUpgrade upgrade() {
        return upgrade;
    }

    /** Any thread may call this. */
    FirstPositions firstPositions() {
        return firstPositions;
    }

    /** Any thread may call this. Empty until this replica has written a row. */
    Optional<Instant> databaseTime() {
        return databaseOrigin.map(origin -> origin.plusNanos(ports.clock().nanos()));
    }

    Condition condition() {
        return condition;
    }

    Optional<String> obstacle() {
        return condition == Condition.SERVING ? Optional.empty() : Optional.of(obstacle);
    }

    private Optional<String> whyLate() {
        return failures.inARow() > 0 ? Optional.of(obstacle) : obstacle();
    }

    boolean hasEnded() {
        return condition == Condition.OUTDATED || condition == Condition.SEALED || condition == Condition.STOPPED;
    }

    void wantSeal() {
        isSealWanted = true;
    }

    /** The process may go on much later, and with another database. Rows that it then misses are no lost commits. */
    void suspend() {
        if (!hasEnded()) {
            abandonCall();
            hasServed = false;
            condition = Condition.LOADING;
            obstacle = LOADING;
        }
    }

    // ---- calls

    /** When {@link #next} may have a call, or a request's time is over. */
    long due(long time) {
        if (hasEnded()) {
            return time + ReadPace.IDLE;
        }
        return requests.timeouts().next(isUrgent() ? time : expiry.next(time, pace.due()));
    }

    private boolean isUrgent() {
        return !failures.isBackingOff()
                && (!isAtEnd || condition != Condition.SERVING || requests.hasUnsent() || isSealWanted);
    }

    /** Returns the call that is due. It appends only after a read has succeeded, so an outage leaves little unknown. */
    Optional<Call> next(long time) {
        if (hasEnded()) {
            return Optional.empty();
        }
        var entries = isAtEnd ? entries(time) : List.<RowEntry>of();
        if (!entries.isEmpty()) {
            long mark = LogUpgrade.mark(ports.random().below(Long.MAX_VALUE));
            var row = new NewRow(mark, log.last(), log.digest(), RowEntry.encode(entries));
            sent = OptionalLong.of(mark);
            return Optional.of(reading(store -> store.append(row, PAGE)));
        }
        boolean canWait = isAtEnd ? !requests.hasSent() : failures.isBackingOff();
        if (canWait && pace.due() - time > 0) {
            return Optional.empty();
        }
        long from = log.last().number();
        return Optional.of(needsSnapshot ? this::load : reading(store -> store.read(from, PAGE)));
    }

    private List<RowEntry> entries(long time) {
        var repair = repair();
        if (!repair.isEmpty()) {
            return repair;
        }
        var entries = new ArrayList<RowEntry>();
        requests.send(log.level(), entries);
        entries.addAll(expiry.takeEnds(log.state().whole(), time));
        if (isSealWanted) {
            entries.add(new RowEntry.Seal());
        }
        return entries;
    }

    /** What the log needs before any request is served. */
    private List<RowEntry> repair() {
        if (log.isFrozen()) {
            return List.of(new RowEntry.Adopt(log.contents()));
        } else if (hasDiverged) {
            return List.of(new RowEntry.Freeze());
        }
        return upgrade.due().map(List::of).orElseGet(recovery::entries);
    }

    private Call reading(Function<LogStore, List<Row>> call) {
        return store -> {
            var rows = call.apply(store);
            return time -> onRows(rows, time);
        };
    }

    private LongConsumer load(LogStore store) {
        var snapshot = store.newestSnapshot();
        long from = snapshot.map(StoredSnapshot::through).orElse(RowId.ORIGIN).number();
        var rows = store.read(from, PAGE);
        return time -> {
            needsSnapshot = false;
            hasDiverged = false;
            upgrade.onLoading();
            try {
                log.load(snapshot);
            } catch (RuntimeException unreadable) {
                throw UnappliedRowException.ofSnapshot(from, unreadable);
            }
            digests.restart(from, log.digest());
            times().replaceAll(log.state().running(), time);
            onRows(rows, time);
        };
    }

    // ---- results

    void onFailure(LogStoreException failure, long time) {
        if (failure.mayHaveAppended() || !isAtEnd) { // or else a call before has appended the row
            requests.sentAreUnknown();
        }
        failures.onFailure(failure, sent.isPresent());
        abandonCall();
        pace.afterFailure(time, failures.inARow());
        condition = Condition.UNREACHABLE;
        obstacle = String.valueOf(failure.getMessage());
    }

    private void abandonCall() {
        requests.takeBack();
        sent = OptionalLong.empty();
        isAtEnd = false;
        times().stop();
    }

    private void onRows(List<Row> rows, long time) {
        now = time;
        expiry.onRead(time);
        if (rows.isEmpty() || !rows.getFirst().id().equals(log.last())) {
            onBrokenChain(rows.isEmpty() || rows.getFirst().id().number() == log.last().number());
            return;
        }
        for (int i = 1; i < rows.size() && !log.isSealed() && !log.isTooNew(); i++) {
            if (rows.get(i).id().number() != log.last().number() + 1) {
                onBrokenChain(false);
                return;
            }
            apply(rows.get(i));
        }
        failures.onRead();
        isAtEnd = rows.size() < PAGE;
        if (log.isSealed()) {
            ports.listener().sealed();
            end(Condition.SEALED, SEALED); // a row after the seal is void
        } else if (log.isTooNew()) {
            requests.sentAreUnknown();
            end(Condition.OUTDATED, "the log in the database has feature level " + log.level() + ", but this release"
                    + " of Synod supports only " + FeatureLevel.NEWEST + ". Run the newer release");
        } else if (isAtEnd) {
            onEndOfLog();
        }
    }

    private void apply(Row row) {
        isApplyingOwnRow = sent.equals(OptionalLong.of(row.id().mark()));
        if (!hasDiverged && !log.isFrozen() && digests.contradict(row)) {
            hasDiverged = true;
            LOG.log(Level.ERROR, "The writer of row " + row.id().number() + " has applied the log differently than"
                    + " this instance. Check whether their releases of Synod differ, and report it");
        }
        boolean wasFrozen = log.isFrozen();
        long snapshots = log.weight() / settings.snapshotRows();
        try {
            log.apply(row, this);
        } catch (RuntimeException | InvariantViolation failed) {
            throw UnappliedRowException.of(row.id().number(), failed);
        }
        expiry.onRow(row, now);
        digests.add(row.id().number(), log.digest());
        if (wasFrozen && !log.isFrozen()) {
            hasDiverged = false;
            digests.restart(row.id().number(), log.digest());
        } else if (hasServed && (hasDiverged || log.isFrozen())) {
            giveUp(Level.ERROR, "Two instances have applied the log differently. All continue with the state of one");
        }
        if (isApplyingOwnRow) {
            databaseOrigin = Optional.of(LogState.timeOf(row).minusNanos(now));
            failures.onOwnRow();
            sent = OptionalLong.empty();
            if (log.weight() / settings.snapshotRows() > snapshots && !log.isTooNew()) {
                ports.snapshots().accept(log.snapshot());
            }
        }
    }

    private void onEndOfLog() {
        if (sent.isPresent()) { // the database has lost the row, before it was read
            requests.sentAreUnknown();
            abandonCall();
        } else if (!log.isFrozen() && repair().isEmpty()) {
            condition = Condition.SERVING;
            hasServed = true;
            recovery.onServing();
            upgrade.warn();
            firstPositions = log.state().firstPositions();
            expiry.resume(now);
            requests.serveSent();
            log.state().endTurn();
            requests.timeouts().runDue(now); // forgets the waits that have ended
            pace.afterRead(now, requests.isAwaited());
        }
    }

    /** @param isLoss whether the database has lost the last applied row. Otherwise a truncation has deleted it */
    private void onBrokenChain(boolean isLoss) {
        long row = log.last().number();
        needsSnapshot = true;
        if (hasServed) {
            if (isLoss) {
                recovery.onLoss();
            }
            giveUp(Level.WARNING, isLoss
                    ? "The database has lost row " + row + " of the log, by a failover or a restore"
                    : "This instance has paused for so long that row " + row + " of the log is deleted");
        } else { // if a truncation has come between the snapshot and its rows, the next attempt succeeds
            onFailure(LogStoreException.withoutEffect("the table synod_log lacks row " + row + " or the next one, and"
                    + " synod_snapshot has no later state. Restore both tables and synod_head from one backup, or empty"
                    + " all three", null), now);
            condition = Condition.DAMAGED;
        }
    }

    /** Fails all that relies on the state so far. */
    private void giveUp(Level level, String why) {
        LOG.log(level, why + ". This instance gives up its session, and loads the state again");
        hasServed = false;
        condition = Condition.LOADING;
        obstacle = BROKEN;
        ports.listener().chainBroken();
        requests.sentAreUnknown();
        abandonCall();
        requests.refuseAll(BROKEN);
    }

    /** Refuses all requests from here on. */
    void end(Condition last, String reason) {
        condition = last;
        obstacle = reason;
        requests.refuseAll(reason);
        requests.timeouts().runAll();
    }

    // ---- entries

    @Override
    public void applied(int entry, Command command, ApplyResult result) {
        times().onApplied(command, result.changes(), now);
        if (isApplyingOwnRow && !hasDiverged) {
            requests.applied(entry, result, log.position());
        }
        for (var change : result.changes()) {
            if (change instanceof StateChange.TopicGrew(var topic) && requests.awaits(topic)) {
                pace.onEvent(now);
            } else if (change instanceof StateChange.PartitionsChanged) {
                pace.onEvent(now); // also if nobody waits: a member that makes changes is between two waits
            } else if (change instanceof StateChange.HoldSettled settled && requests.awaits(settled.lock())) {
                pace.hurry(now);
            } else if (change instanceof StateChange.SessionBegan began) {
                upgrade.onHeardOf(began.session());
            } else if (change instanceof StateChange.SessionOver over) {
                upgrade.onEnded(over.session());
            }
        }
    }

    @Override
    public void renewed(SessionId session) {
        times().renewDespiteEnd(session, now);
        upgrade.onHeardOf(session);
    }

    @Override
    public void begun() {
        times().replaceAll(log.state().running(), now);
        if (hasServed) {
            firstPositions = log.state().firstPositions();
        }
    }
}
