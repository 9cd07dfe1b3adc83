package dev.synod.node.membership;

import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.PeerMessage.AskAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Admin requests of this node's clients that the president has not decided yet. It is safe to send them again.
 *
 * <p>A president decides each copy by itself. It may decline one, and carry out an earlier or a later one. So a change
 * counts as declined only if all its copies are. If an answer is lost, the outcome is unknown.
 */
final class PendingAdminRequests {

    private static final class PendingAdminRequest {

        private final AdminRequest wanted;
        private final CompletableFuture<Answer<AdminDecision>> answer;
        private Optional<Long> sentAt = Optional.empty();
        private int sent;
        private int declined;

        PendingAdminRequest(AdminRequest wanted, CompletableFuture<Answer<AdminDecision>> answer) {
            this.wanted = wanted;
            this.answer = answer;
        }
    }

    private final TreeMap<Long, PendingAdminRequest> pending = new TreeMap<>();
    private long number;

    long add(AdminRequest wanted, CompletableFuture<Answer<AdminDecision>> answer) {
        pending.put(++number, new PendingAdminRequest(wanted, answer));
        return number;
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Returns the requests to send now: new ones, and undecided ones that were sent before {@code since}. */
    List<AskAdmin> due(long life, long since, long now) {
        var due = new ArrayList<AskAdmin>();
        pending.forEach((id, request) -> {
            if (request.declined == 0 && (request.sentAt.isEmpty() || request.sentAt.get() - since < 0)) {
                request.sentAt = Optional.of(now);
                request.sent++;
                due.add(new AskAdmin(life, id, request.wanted));
            }
        });
        return due;
    }

    void decided(long id, Answer.Done<AdminDecision> decision) {
        var request = pending.get(id);
        if (request == null) {
            return;
        }
        if (decision.value() instanceof AdminDecision.Declined && mustHaveNoEffectIfDeclined(request.wanted)) {
            request.declined++;
            if (request.declined < request.sent) {
                return;
            }
        }
        pending.remove(id);
        request.answer.complete(decision);
    }

    /** A node that takes the place of another asks until it has it. A slow node may take over after the answer. */
    private static boolean mustHaveNoEffectIfDeclined(AdminRequest wanted) {
        return !(wanted instanceof AdminRequest.Replace || wanted instanceof AdminRequest.Transfer);
    }

    /** Ends a request whose time limit is over. If it was sent, the president may still carry it out. */
    void timeOut(long id) {
        var request = pending.remove(id);
        if (request != null) {
            request.answer.complete(
                    request.sentAt.isPresent() ? new Answer.Unknown<>() : new Answer.NoQuorum<>());
        }
    }
}
