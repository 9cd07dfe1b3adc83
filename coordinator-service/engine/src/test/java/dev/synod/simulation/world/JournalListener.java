package dev.synod.simulation.world;

import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Who is told what a {@link SimulatedJournal} writes. */
interface JournalListener {

    /** Nobody is told. */
    JournalListener NOBODY = new JournalListener() {};

    /** Tells the watch what the journal of this node writes. */
    static JournalListener telling(Supplier<Watch> watch, NodeId node) {
        return new JournalListener() {
            @Override
            public void appended(Persist record) {
                watch.get().appended(node, record);
            }

            @Override
            public void durable(Persist record) {
                watch.get().durable(node, record);
            }

            @Override
            public void compacted(Slot through, Optional<Snapshot> snapshot, List<Persist> records) {
                watch.get().compacted(node, through, snapshot, records);
            }
        };
    }

    /** Written, not durable yet. */
    default void appended(Persist record) {}

    default void durable(Persist record) {}

    /** Nothing is durable from now on but these. */
    default void compacted(Slot through, Optional<Snapshot> snapshot, List<Persist> memory) {}
}
