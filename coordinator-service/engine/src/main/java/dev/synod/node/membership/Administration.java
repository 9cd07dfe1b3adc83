package dev.synod.node.membership;

import static dev.synod.node.membership.PresidencyTransfer.TO_TAKE_OVER;

import dev.synod.coordination.name.Position;
import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.PeerMessage.AdminAnswer;
import dev.synod.node.port.PeerMessage.AskAdmin;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Carries the admin requests of this node's clients to the president, and decides them there. */
public final class Administration {

    /** After this many heartbeat intervals without a decision, an admin request is sent again. */
    private static final int HEARTBEATS_TO_REPEAT = 4;

    private final NodeSettings settings;
    private final NodePorts ports;
    private final ConsensusDriver consensus;
    private final MembershipChanges membership;
    private final DatedChanges changes;
    private final PresidencyTransfer transfer;
    private final Predicate<NodeId> hears;
    private final long life;
    private final Replacement replacement;
    private final PendingAdminRequests pending = new PendingAdminRequests();
    private Attempt attempt = new Attempt(Optional.empty(), CompletableFuture.completedFuture(false));

    /**
     * Creates it without any request.
     *
     * @param hears whether this node recently got a message from a node
     * @param life the random number of this run of the node
     */
    public Administration(
            NodeSettings settings,
            NodePorts ports,
            ConsensusDriver consensus,
            MembershipChanges membership,
            DatedChanges changes,
            PresidencyTransfer transfer,
            Predicate<NodeId> hears,
            long life) {
        this.settings = settings;
        this.ports = ports;
        this.consensus = consensus;
        this.membership = membership;
        this.changes = changes;
        this.transfer = transfer;
        this.hears = hears;
        this.life = life;
        replacement = new Replacement(settings);
    }

    /** Takes a request. Returns what ends it when its time limit is over. */
    public Runnable add(AdminRequest request, CompletableFuture<Answer<AdminDecision>> answer) {
        long number = pending.add(request, answer);
        return () -> pending.timeOut(number);
    }

    /** Asks to take the place of a lost voter, if this node was started for that. */
    public void askToReplace() {
        if (!pending.isEmpty() || !consensus.delivery().last().isAbove(Slot.ZERO)) {
            return;
        }
        replacement.request(consensus.configuration()).ifPresent(request -> {
            var answer = new CompletableFuture<Answer<AdminDecision>>();
            var unused = answer.thenAccept(said -> replacement.answered(request, said, ports.clock().nanos()));
            pending.add(request, answer);
        });
    }

    /** Why this node has not taken the place of the lost voter yet, if it was started for that. */
    public Optional<String> obstacle() {
        return replacement.obstacle(consensus.configuration());
    }

    /** Sends the pending requests to the president of an open presidency, or decides them if this node presides. */
    public void forward(NodeId president, long now) {
        for (var request : pending.due(life, now - HEARTBEATS_TO_REPEAT * settings.heartbeat().toNanos(), now)) {
            if (consensus.isPresiding()) {
                decide(request.request(), now, decision -> pending.decided(request.number(), done(decision)));
            } else {
                ports.transport().send(president, request);
            }
        }
    }

    /** Decides another node's request. This node must preside, with an open presidency. */
    public void onRequest(NodeId from, AskAdmin request, long now) {
        decide(request.request(), now, decision -> ports.transport()
                .send(from, new AdminAnswer(request.life(), request.number(), decision)));
    }

    public void onDecision(AdminAnswer answer) {
        if (answer.life() == life) {
            pending.decided(answer.number(), done(answer.decision()));
        }
    }

    private Answer.Done<AdminDecision> done(AdminDecision decision) {
        return new Answer.Done<>(decision, new Position(consensus.delivery().last().number()));
    }

    private void decide(AdminRequest request, long now, Consumer<AdminDecision> reply) {
        if (request instanceof AdminRequest.Transfer(Optional<NodeId> to)) {
            transfer(to, now, reply);
        } else if (consensus.freeSlots() > 0) { // else the sender asks again
            var passed = membership.decide(request, hears, now);
            passed.proposal().ifPresent(changes::propose);
            reply.accept(passed.ruling());
        }
    }

    private void transfer(Optional<NodeId> to, long now, Consumer<AdminDecision> reply) {
        if (to.equals(Optional.of(settings.self()))) {
            reply.accept(new AdminDecision.Accepted());
            return;
        }
        // Requests are repeated until they are decided. A repetition must neither refuse nor prolong what has begun.
        if (attempt.done().isDone() || !attempt.to().equals(to)) {
            var obstacle = membership.obstacle(to, hears);
            if (obstacle.isPresent()) {
                reply.accept(new AdminDecision.Declined(obstacle.get()));
                return;
            }
            attempt = new Attempt(to, new CompletableFuture<>());
            transfer.handOver(to, TO_TAKE_OVER, attempt.done(), now);
        }
        var unused = attempt.done().thenAccept(gone -> reply.accept(
                gone
                        ? new AdminDecision.Accepted()
                        : new AdminDecision.Declined("no node took over within " + TO_TAKE_OVER.toSeconds()
                                + " s. Check that " + to.map(n -> "node " + n).orElse("another voter")
                                + " runs and votes. If it is only slow, it may still take over")));
    }

    /** The last transfer of the presidency that was asked for; {@code done} tells whether a node took over. */
    private record Attempt(Optional<NodeId> to, CompletableFuture<Boolean> done) {}
}
