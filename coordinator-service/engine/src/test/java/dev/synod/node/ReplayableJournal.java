package dev.synod.node;

import dev.synod.node.port.Journal;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** A journal in memory that a node can be started on again. */
public final class ReplayableJournal implements Journal {

    private static final AtomicLong DISKS = new AtomicLong();

    private final DiskId disk;
    private final Runnable onSync;
    private final List<Persist> written = new ArrayList<>();
    private int unsynced;
    private boolean isFull;
    private boolean isBroken;
    private boolean hasFailed;
    private boolean compacts = true;
    private boolean isPersistent = true;
    private Optional<Executor> thread = Optional.empty();
    private int roomForSnapshots = Integer.MAX_VALUE;
    private UnaryOperator<Snapshot> distortion = UnaryOperator.identity();
    private Optional<Snapshot> kept = Optional.empty();
    private Optional<Snapshot> inUse = Optional.empty();

    public ReplayableJournal() {
        this(() -> {});
    }

    /** Returns a copy of the disk, as a backup of the volume has it. */
    synchronized ReplayableJournal copy() {
        var copy = new ReplayableJournal(disk, onSync);
        copy.written.addAll(written.subList(0, written.size() - unsynced));
        copy.kept = kept;
        copy.inUse = inUse;
        return copy;
    }

    /** A journal that calls {@code onSync} each time that it makes records durable. */
    public ReplayableJournal(Runnable onSync) {
        this(new DiskId(DISKS.incrementAndGet()), onSync);
    }

    private ReplayableJournal(DiskId disk, Runnable onSync) {
        this.disk = disk;
        this.onSync = onSync;
    }

    /** From now on it stores something else than its node wants. */
    public void distort(UnaryOperator<Snapshot> other) {
        distortion = other;
    }

    /** From now on it says that it is lost with the process, as an observer's is. */
    public void makeTransient() {
        isPersistent = false;
    }

    @Override
    public boolean isPersistent() {
        return isPersistent;
    }

    /** Whether there is room for more records. */
    public void setFull(boolean full) {
        isFull = full;
    }

    /** The next sync fails. After that it takes no records, as a journal in files does. */
    void breakDisk() {
        isBroken = true;
    }

    void setRoomForSnapshots(int bytes) {
        roomForSnapshots = bytes;
    }

    /** The disk has room for records, and none for a snapshot. */
    public void refuseSnapshots() {
        roomForSnapshots = 0;
    }

    /** The disk has room for snapshots again. */
    void takeSnapshots() {
        roomForSnapshots = Integer.MAX_VALUE;
    }

    /** Whether the disk has room for the segment that begins after a snapshot. */
    void setCompacting(boolean hasRoom) {
        compacts = hasRoom;
    }

    /** From now on it has this thread for syncs. */
    public void syncIn(Executor syncs) {
        thread = Optional.of(syncs);
    }

    @Override
    public Optional<Executor> syncThread() {
        return thread;
    }

    @Override
    public DiskId disk() {
        return disk;
    }

    @Override
    public synchronized Optional<Snapshot> snapshot() {
        return inUse;
    }

    @Override
    public void replay(Consumer<Persist> memory) {
        List.copyOf(written).forEach(memory);
    }

    @Override
    public void append(Persist record) {
        if (hasFailed) {
            throw new IllegalStateException("the journal failed before");
        }
        written.add(record);
        unsynced++;
    }

    @Override
    public boolean sync() {
        if (isBroken) {
            hasFailed = true;
            throw new IllegalStateException("the disk is broken");
        }
        if (isFull) {
            return false;
        }
        if (unsynced > 0) {
            unsynced = 0;
            onSync.run();
        }
        return true;
    }

    @Override
    public void checkOwnership() {
        // Nobody else has it.
    }

    @Override
    public synchronized boolean storeSnapshot(Snapshot snapshot) {
        kept = Optional.of(distortion.apply(snapshot)).filter(stored -> stored.bytes().length <= roomForSnapshots);
        return kept.isPresent();
    }

    @Override
    public synchronized boolean compactTo(Slot through, List<Persist> memory) {
        if (!compacts) {
            return false;
        }
        inUse = kept.filter(snapshot -> snapshot.through().equals(through));
        if (inUse.isEmpty()) {
            throw new IllegalStateException("no snapshot through " + through + " was kept");
        }
        written.clear();
        written.addAll(memory);
        return true;
    }

    @Override
    public void close() {}
}
