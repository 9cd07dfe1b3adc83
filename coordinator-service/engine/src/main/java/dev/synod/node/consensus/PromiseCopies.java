package dev.synod.node.consensus;

import dev.synod.paxos.Ballot;
import dev.synod.paxos.Message;
import dev.synod.paxos.Message.Promise;
import dev.synod.paxos.Slot;

/**
 * Drops copies of a large promise that is still on its way. A candidate repeats its Prepare at each heartbeat, and asks
 * for the next part after each copy. The copies would fill the link, and no candidate would get a whole promise in
 * time. To Paxos, a dropped copy is a lost message.
 */
final class PromiseCopies {

    /** Bytes of votes. Copies of smaller promises cost little, and replace a lost one sooner. */
    private static final int LARGE = 64 << 10;

    private record Part(Ballot ballot, Slot first) {}

    private final Patience patience;
    private Part last = new Part(Ballot.ZERO, Slot.ZERO);
    private long sentAt;

    PromiseCopies(Patience patience) {
        this.patience = patience;
    }

    /** Whether to send this message now. If so, it counts as sent. */
    boolean admits(Message message, long now) {
        if (!(message instanceof Promise promise) || !isLarge(promise)) {
            return true;
        }
        var part = new Part(promise.ballot(), promise.votes().getFirst().slot());
        if (part.equals(last) && now - sentAt < patience.forCopy()) {
            return false;
        }
        last = part;
        sentAt = now;
        return true;
    }

    private static boolean isLarge(Promise promise) {
        return promise.votes().stream().mapToLong(vote -> vote.decree().size()).sum() > LARGE;
    }
}
