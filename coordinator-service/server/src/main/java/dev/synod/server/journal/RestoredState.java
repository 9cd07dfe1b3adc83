package dev.synod.server.journal;

import dev.synod.node.port.Snapshot;
import dev.synod.paxos.Effect.Persist;
import java.util.List;

/** The state that a restored node starts with. */
record RestoredState(Snapshot snapshot, List<Persist> memory) {}
