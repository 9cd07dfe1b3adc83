package dev.synod.simulation.world;

import dev.synod.node.port.Journal;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A journal on a {@link SimulatedDisk}, for one life of a node. A crash keeps any beginning of what was not synced. */
public final class SimulatedJournal implements Journal {

    private final SimulatedDisk disk;
    private final JournalListener listener;
    private final Hazard hazard;
    private final Optional<Executor> thread;
    private final List<Persist> unsynced = new ArrayList<>();
    private State state = State.NEW;

    private enum State {
        NEW,
        OPEN,
        CLOSED
    }

    /** A journal that nobody watches and no hazard threatens. */
    public SimulatedJournal(SimulatedDisk disk) {
        this(disk, JournalListener.NOBODY, Hazard.NONE, Optional.empty());
    }

    SimulatedJournal(SimulatedDisk disk, JournalListener listener, Hazard hazard, Optional<Executor> thread) {
        this.disk = disk;
        this.listener = listener;
        this.hazard = hazard;
        this.thread = thread;
    }

    @Override
    public DiskId disk() {
        return disk.id();
    }

    @Override
    public boolean isPersistent() {
        return disk.lasts();
    }

    @Override
    public void replay(Consumer<Persist> memory) {
        must(State.NEW, "replayed");
        state = State.OPEN;
        disk.records().forEach(memory);
    }

    @Override
    public void append(Persist written) {
        must(State.OPEN, "appended to");
        hazard.beforeAppend(written);
        unsynced.add(written);
        listener.appended(written);
    }

    @Override
    public Optional<Snapshot> snapshot() {
        return disk.snapshot();
    }

    @Override
    public Optional<Executor> syncThread() {
        return thread;
    }

    @Override
    public void checkOwnership() {
        // A machine runs one process.
    }

    @Override
    public boolean storeSnapshot(Snapshot snapshot) {
        must(State.OPEN, "given a snapshot");
        if (disk.isFull()) {
            return false;
        }
        hazard.beforeKeep();
        disk.keep(snapshot);
        hazard.afterKeep();
        return true;
    }

    @Override
    public boolean compactTo(Slot through, List<Persist> memory) {
        must(State.OPEN, "compacted");
        if (!unsynced.isEmpty()) {
            throw new IllegalStateException("compacted with " + unsynced + " unsynced");
        }
        if (disk.isFull()) {
            return false;
        }
        hazard.beforeCompaction();
        listener.compacted(through, disk.kept(through), memory);
        disk.compact(through, memory);
        memory.forEach(listener::durable);
        hazard.afterCompaction();
        return true;
    }

    @Override
    public boolean sync() {
        must(State.OPEN, "synced");
        if (disk.isFull() && !unsynced.isEmpty()) {
            return false;
        }
        hazard.beforeSync();
        boolean anything = !unsynced.isEmpty();
        write(unsynced.size());
        if (anything) {
            hazard.afterSync();
        }
        return true;
    }

    int unsynced() {
        return unsynced.size();
    }

    /** The power goes: of what was not synced, the first {@code surviving} records reached the disk all the same. */
    public void crash(int surviving) {
        write(surviving);
        unsynced.clear();
        state = State.CLOSED;
    }

    private void write(int records) {
        List<Persist> written = unsynced.subList(0, records);
        for (Persist record : written) {
            disk.write(record);
            listener.durable(record);
        }
        written.clear();
    }

    @Override
    public void close() {
        state = State.CLOSED;
    }

    private void must(State expected, String what) {
        if (state != expected) {
            throw new IllegalStateException("a journal that is " + state + " cannot be " + what);
        }
    }
}
