package dev.synod.node.consensus;

import dev.synod.node.port.Transport;
import dev.synod.paxos.Effect.Founded;
import dev.synod.paxos.KnownDisks;
import java.util.Optional;

/**
 * Tells the transport what sets this cluster apart from another of the same name, such as one that was installed again
 * or restored. A node that applied the decrees of one cluster to the state of another would grant locks twice.
 */
public final class ClusterIdentity {

    private final Transport transport;
    private final ConsensusDriver consensus;
    private Optional<Founded> record = Optional.empty();
    private KnownDisks disks = KnownDisks.NONE;

    public ClusterIdentity(Transport transport, ConsensusDriver consensus) {
        this.transport = transport;
        this.consensus = consensus;
    }

    /** Tells what has changed. Call this before the transport starts, and after each turn. */
    public void tell() {
        var founded = consensus.votingRight().record();
        if (!founded.equals(record)) {
            record = founded;
            founded.ifPresent(known -> transport.setFounding(known.fingerprint()));
        }
        var latest = consensus.votingRight().knownDisks();
        if (!latest.equals(disks)) {
            transport.setDisks(latest);
        }
        disks = latest; // the same object is equal at once
    }
}
