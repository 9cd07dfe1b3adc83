package dev.synod.node.membership;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.request.Expirations;
import dev.synod.paxos.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A transfer of the presidency in progress. Meanwhile the president proposes nothing new, and renews no session. */
public final class PresidencyTransfer {

    private final ConsensusDriver consensus;
    private final Expirations expirations;
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
    private Optional<NodeId> successor = Optional.empty();

    public PresidencyTransfer(ConsensusDriver consensus, Expirations expirations) {
        this.consensus = consensus;
        this.expirations = expirations;
    }

    public boolean isWanted() {
        return !waiting.isEmpty();
    }

    /** The node to hand over to; empty if the request named none. */
    public Optional<NodeId> successor() {
        return successor;
    }

    /**
     * Begins a transfer: records the ages of the sessions, then asks the successor to take over.
     *
     * @param isOpen whether this node has applied the opening of its presidency. If not, it knows no ages
     */
    public void begin(Optional<NodeId> to, CompletableFuture<Boolean> done, Boolean isOpen, long now) {
        if (!isWanted()) {
            recordAges(isOpen, now);
        }
        successor = to;
        waiting.add(done);
        consensus.handOver(to);
    }

    private void recordAges(Boolean isOpen, long now) {
        if (isOpen && consensus.freeSlots() > 0) {
            consensus.propose(List.of(expirations.record(now).encode()));
        }
    }

    /** Begins a new presidency of this node. The sessions keep their ages, however often somebody causes this. */
    public void openAgain(Boolean isOpen, long now) {
        recordAges(isOpen, now);
        consensus.openAgain();
    }

    /** Ends the transfer: another node presides. */
    public void succeeded() {
        end(true);
    }

    /** Ends the transfer without success: this node presides again. */
    public void failed() {
        end(false);
    }

    private void end(Boolean succeeded) {
        var requests = List.copyOf(waiting);
        waiting.clear();
        requests.forEach(done -> done.complete(succeeded));
    }

    /** Ends one request without success, because no node took over in time. */
    public void giveUp(CompletableFuture<Boolean> done) {
        if (done.complete(false)) {
            waiting.removeIf(CompletableFuture::isDone);
            if (!isWanted() && consensus.isPresiding()) {
                consensus.openAgain(); // this presidency renews no session any more
            }
        }
    }
}
