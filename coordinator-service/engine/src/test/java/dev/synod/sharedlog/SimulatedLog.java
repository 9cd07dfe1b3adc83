package dev.synod.sharedlog;

import dev.synod.coordination.name.Position;
import dev.synod.simulation.history.History;
import dev.synod.simulation.verdict.LogVerdict;
import dev.synod.simulation.world.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A database in virtual time. Each call is one step. It can lose its newest rows, as in a failover. */
final class SimulatedLog implements LogStore, History.Durability {

    private static final long MIDNIGHT = 1_767_225_600_000_000L;

    /** A row, and when it was committed. */
    record Committed(Row row, long instant, long moment) {}

    private final EventQueue queue;

    /** With those that are deleted. */
    private final List<Committed> rows = new ArrayList<>();

    private final NavigableMap<Long, StoredSnapshot> snapshots = new TreeMap<>();
    private final Set<Position> lost = new HashSet<>();
    private LogReference reference = new LogReference();
    private int first;
    private long behind;
    private int calls;

    SimulatedLog(EventQueue queue) {
        this.queue = queue;
        rows.add(new Committed(new Row(RowId.ORIGIN, 0, 0, 0, new byte[0]), 0, 0));
    }

    private long micros() {
        return MIDNIGHT + (queue.now() - behind) / 1_000;
    }

    @Override
    public List<Row> read(long from, int limit) {
        calls++;
        int start = (int) Math.min(Math.max(first, from), rows.size());
        return rows.subList(start, Math.min(rows.size(), start + limit)).stream().map(Committed::row).toList();
    }

    private boolean has(RowId id) {
        return id.number() >= first && id.number() < rows.size() && rows.get((int) id.number()).row().id().equals(id);
    }

    @Override
    public List<Row> append(NewRow row, int limit) {
        if (has(row.seen())) {
            var id = new RowId(rows.size(), row.mark());
            var stored = new Row(id, micros(), row.seen().number(), row.digest(), row.entries());
            rows.add(new Committed(stored, queue.now(), queue.moment()));
            reference.add(rows.getLast());
        }
        return read(row.seen().number(), limit);
    }

    @Override
    public Optional<StoredSnapshot> newestSnapshot() {
        return Optional.ofNullable(snapshots.lastEntry()).map(Map.Entry::getValue);
    }

    @Override
    public void store(StoredSnapshot snapshot) {
        if (has(snapshot.through())) {
            snapshots.putIfAbsent(snapshot.through().number(), snapshot);
        }
    }

    @Override
    public void truncate(Duration kept) {
        while (snapshots.size() > 2) {
            snapshots.pollFirstEntry();
        }
        while (snapshots.size() == 2
                && first < snapshots.firstKey()
                && rows.get(first).row().at() < micros() - kept.toNanos() / 1_000) {
            first++;
        }
    }

    @Override
    public void close() {
        // All replicas share this store.
    }

    /** Loses at most so many of the newest rows, and the snapshots after them. */
    void lose(int most) {
        int oldest = first == 0 ? 0 : snapshots.firstKey().intValue();
        var before = reference;
        rows.subList(Math.max(oldest + 1, rows.size() - most), rows.size()).clear();
        snapshots.tailMap((long) rows.size()).clear();
        reference = new LogReference();
        rows.stream().skip(1).forEach(reference::add);
        before.steps().stream().skip(reference.steps().size()).forEach(step -> lost.add(step.position()));
    }

    void setClockBack(long nanos) {
        behind += nanos;
    }

    /** Deletes all snapshots, as an operator might. */
    void deleteSnapshots() {
        snapshots.clear();
    }

    @Override
    public boolean reaches(Position position) {
        return hasLost(position) || !position.isAfter(reference.position());
    }

    @Override
    public boolean hasLost(Position position) {
        return lost.contains(position);
    }

    List<LogVerdict.Step> steps() {
        return reference.steps();
    }

    /** Whether this time lies between two rows that are more than half the shortest time to live apart. */
    boolean wasSilent(Instant time) {
        long at = ChronoUnit.MICROS.between(Instant.EPOCH, time) + 999; // the state counts whole milliseconds
        var times = rows.stream().map(kept -> kept.row().at()).collect(Collectors.toCollection(TreeSet::new));
        Long before = times.floor(at);
        Long after = times.higher(at);
        return before == null || after == null || after - before > 500_000;
    }

    long lastRow() {
        return rows.size() - 1L;
    }

    int liveRows() {
        return rows.size() - first;
    }

    /** How many reads and appends there were. */
    int calls() {
        return calls;
    }
}
