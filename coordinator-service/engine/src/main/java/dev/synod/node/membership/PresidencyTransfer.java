package dev.synod.node.membership;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.Timeouts;
import dev.synod.node.request.Expirations;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A transfer of the presidency in progress. Meanwhile the president proposes nothing new, and renews no session. */
public final class PresidencyTransfer {

    /** How long a named successor gets to take over. */
    static final Duration TO_TAKE_OVER = Duration.ofSeconds(1);

    private final ConsensusDriver consensus;
    private final Expirations expirations;
    private final Timeouts timeouts;
    private final BooleanSupplier isOpen;
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
    private Optional<NodeId> successor = Optional.empty();

    /** Creates it. {@code isOpen}: whether this node has applied its presidency's opening, and so knows the ages. */
    public PresidencyTransfer(
            ConsensusDriver consensus, Expirations expirations, Timeouts timeouts, BooleanSupplier isOpen) {
        this.consensus = consensus;
        this.expirations = expirations;
        this.timeouts = timeouts;
        this.isOpen = isOpen;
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
     * @param done gets whether this node has stopped presiding in time
     */
    public void handOver(Optional<NodeId> to, Duration within, CompletableFuture<Boolean> done, long now) {
        if (!consensus.isPresiding() || consensus.isAlone()) {
            done.complete(!consensus.isPresiding());
            return;
        }
        if (!isWanted()) {
            recordAges(now);
        }
        successor = to;
        waiting.add(done);
        consensus.handOver(to);
        timeouts.at(now + within.toNanos(), () -> giveUp(done));
    }

    private void recordAges(long now) {
        if (isOpen.getAsBoolean() && consensus.freeSlots() > 0) {
            consensus.propose(List.of(expirations.record(now).encode()));
        }
    }

    /** Begins a new presidency of this node. The sessions keep their ages, however often somebody causes this. */
    public void openAgain(long now) {
        recordAges(now);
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
    private void giveUp(CompletableFuture<Boolean> done) {
        if (done.complete(false)) {
            waiting.removeIf(CompletableFuture::isDone);
            if (!isWanted() && consensus.isPresiding()) {
                consensus.openAgain(); // this presidency renews no session any more
            }
        }
    }
}
