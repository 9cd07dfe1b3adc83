package dev.synod.simulation.sabotage;

import dev.synod.node.port.Journal;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Slot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Passes everything on to an honest journal; a liar changes what it likes. */
class JournalAround implements Journal {

    private final Journal honest;

    JournalAround(Journal honest) {
        this.honest = honest;
    }

    @Override
    public void replay(Consumer<Persist> memory) {
        honest.replay(memory);
    }

    @Override
    public void append(Persist written) {
        honest.append(written);
    }

    @Override
    public boolean sync() {
        return honest.sync();
    }

    @Override
    public DiskId disk() {
        return honest.disk();
    }

    @Override
    public boolean isPersistent() {
        return honest.isPersistent();
    }

    @Override
    public Optional<Snapshot> snapshot() {
        return honest.snapshot();
    }

    @Override
    public Optional<Executor> syncThread() {
        return honest.syncThread();
    }

    @Override
    public void checkOwnership() {
        honest.checkOwnership();
    }

    @Override
    public boolean storeSnapshot(Snapshot snapshot) {
        return honest.storeSnapshot(snapshot);
    }

    @Override
    public boolean compactTo(Slot through, List<Persist> memory) {
        return honest.compactTo(through, memory);
    }

    @Override
    public void close() {
        honest.close();
    }
}
