package dev.synod.server.wiring;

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

/** A journal that was read to its end already, so that damage is found before the node is created. */
final class ReplayedJournal implements Journal {

    private final Journal journal;
    private List<Persist> records;

    private ReplayedJournal(Journal journal, List<Persist> records) {
        this.journal = journal;
        this.records = records;
    }

    /** Reads the journal to its end. Closes it if that fails. */
    static Journal of(Journal journal) {
        var records = new ArrayList<Persist>();
        boolean read = false;
        try {
            journal.snapshot();
            journal.replay(records::add);
            read = true;
        } finally {
            if (!read) {
                journal.close();
            }
        }
        return new ReplayedJournal(journal, records);
    }

    @Override
    public boolean isPersistent() {
        return journal.isPersistent();
    }

    @Override
    public boolean isRemote() {
        return journal.isRemote();
    }

    @Override
    public DiskId disk() {
        return journal.disk();
    }

    @Override
    public Optional<Snapshot> snapshot() {
        return journal.snapshot();
    }

    @Override
    public void replay(Consumer<Persist> told) {
        records.forEach(told);
        records = List.of();
    }

    @Override
    public void append(Persist written) {
        journal.append(written);
    }

    @Override
    public boolean sync() {
        return journal.sync();
    }

    @Override
    public Optional<Executor> syncThread() {
        return journal.syncThread();
    }

    @Override
    public void checkOwnership() {
        journal.checkOwnership();
    }

    @Override
    public boolean storeSnapshot(Snapshot snapshot) {
        return journal.storeSnapshot(snapshot);
    }

    @Override
    public boolean compactTo(Slot through, List<Persist> kept) {
        return journal.compactTo(through, kept);
    }

    @Override
    public void close() {
        journal.close();
    }
}
