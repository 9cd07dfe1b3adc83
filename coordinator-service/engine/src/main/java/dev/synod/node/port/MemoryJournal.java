package dev.synod.node.port;

import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A journal in memory. It keeps no records, and is lost with the process. After a restart the node is empty and needs a
 * new id. That of an observer keeps no snapshot either: it would take as much memory as the state.
 */
public final class MemoryJournal implements Journal {

    private final boolean isPersistent;
    private final DiskId disk = new DiskId(UUID.randomUUID().getMostSignificantBits());
    private volatile Optional<Snapshot> inUse = Optional.empty();
    private volatile Optional<Snapshot> kept = Optional.empty();

    private MemoryJournal(boolean isPersistent) {
        this.isPersistent = isPersistent;
    }

    /** Returns the journal of an observer. It never votes, so it has no promises to forget. */
    public static MemoryJournal ofObserver() {
        return new MemoryJournal(false);
    }

    /** Returns the journal of a voter whose whole cluster ends with it. So no other node relies on its promises. */
    public static MemoryJournal ofTemporaryCluster() {
        return new MemoryJournal(true);
    }

    @Override
    public boolean isPersistent() {
        return isPersistent;
    }

    @Override
    public DiskId disk() {
        return disk;
    }

    @Override
    public Optional<Snapshot> snapshot() {
        return inUse;
    }

    @Override
    public void replay(Consumer<Persist> reader) {
        // A new journal has no records.
    }

    @Override
    public void append(Persist written) {
        // No restart reads the records.
    }

    @Override
    public boolean sync() {
        return true;
    }

    @Override
    public void checkOwnership() {
        // No other process can reach it.
    }

    @Override
    public boolean storeSnapshot(Snapshot snapshot) {
        kept = isPersistent ? Optional.of(snapshot) : Optional.empty();
        return true;
    }

    @Override
    public boolean compactTo(Slot through, List<Persist> records) {
        inUse = kept.filter(snapshot -> snapshot.through().equals(through));
        if (isPersistent && inUse.isEmpty()) {
            throw new IllegalStateException("no snapshot through " + through + " was kept");
        }
        kept = Optional.empty();
        return true;
    }

    @Override
    public void close() {
        // There is nothing to close.
    }
}
