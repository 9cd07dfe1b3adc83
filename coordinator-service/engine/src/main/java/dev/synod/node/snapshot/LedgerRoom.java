package dev.synod.node.snapshot;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.request.CommandQueue.Admitted;
import dev.synod.paxos.Message;
import dev.synod.paxos.Message.Accept;
import dev.synod.paxos.Message.Chosen;
import dev.synod.paxos.Message.ChosenThrough;
import dev.synod.paxos.Message.Heartbeat;
import dev.synod.paxos.MessageLimits;
import dev.synod.paxos.Slot;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Keeps the decrees in memory within bounds while the snapshot that shall replace them is made, or is on its way to a
 * member. Beyond the size that causes a snapshot, a president proposes fewer bytes the fuller the ledger is. Beyond
 * three times that size, a node takes no more decrees from others. It asks for them when it has room again.
 */
public final class LedgerRoom {

    /** A president proposes nothing when the ledger has so many times the size that causes a snapshot. */
    private static final int CLOSED_FROM = 2;

    private static final int FULL_FROM = 3;

    /** With a ledger of usual size, a president proposes at most this part of the free room in a heartbeat interval. */
    private static final int FREELY = 4;

    /** The same beyond that size: the room then lasts for seconds, and a snapshot is made in a few. */
    private static final int SLOWLY = 64;

    /** But at least so many bytes. */
    private static final long AT_LEAST = 8L * MessageLimits.SMALL;

    /** The same while a member learns slowly, so that it does not hold up all clients. */
    private static final long AT_LEAST_FOR_A_LEARNER = MessageLimits.SMALL;

    /** Small commands go on with a ledger that is larger by this part of the size that causes a snapshot. */
    private static final int RESERVE_FOR_SMALL = 4;

    /** After so many heartbeat intervals without any room, another node should preside. A snapshot takes less. */
    private static final int HEARTBEATS_CLOSED = 100;

    /** Paid back within 16 heartbeat intervals, or 128 while a member learns slowly. */
    private static final long MOST_DEBT = 16 * AT_LEAST;

    private static final BinaryOperator<Slot> EARLIER = BinaryOperator.minBy(Slot::compareTo);

    private final ConsensusDriver consensus;

    /** The bytes of decrees that cause a snapshot. */
    private final long bound;

    /** How many decrees of a snapshot stay, if they are small. */
    private final long kept;

    /** Bytes of small commands that may be proposed until the next heartbeat. They must not wait for large ones. */
    private long small;

    /** The same for the others; below 0 after a command that was larger than that. */
    private long large;

    private int closed;

    LedgerRoom(ConsensusDriver consensus, NodeSettings.Ledger limits) {
        this.consensus = consensus;
        bound = limits.bytes();
        kept = limits.kept();
        small = bound;
        large = bound;
    }

    /** About how many bytes the decrees in memory take. */
    public long bytes() {
        return consensus.ledgerBytes(consensus.truncated());
    }

    /** Whether the ledger is so large that a snapshot shall replace it, and most of it is younger than {@code last}. */
    boolean needsSnapshot(Slot last) {
        return isLarge() && consensus.ledgerBytes(last) >= bound / 4;
    }

    /** Whether the ledger has at least the size that causes a snapshot. */
    boolean isLarge() {
        return bytes() >= bound;
    }

    /** Whether decrees must be forgotten although a learner still needs them. */
    boolean isTight() {
        return untilTight() <= 0;
    }

    /** Whether this node still has the decrees after this slot, but only few bytes of them. */
    boolean isNear(Slot slot) {
        return 8 * bytesAfter(slot) <= bound;
    }

    /**
     * Returns the last slot to truncate after a snapshot. Some of its decrees stay, so that a node that is a little
     * behind needs no snapshot. An observer that is catching up would begin again without its next decrees, so they
     * stay too, unless the ledger would soon be tight. But not on a president: its clients would then go at the
     * observer's pace.
     *
     * @param through the last slot of the snapshot
     * @param transferred the slot after which the receiver of an earlier snapshot needs decrees
     * @param learned the last slots that the readers have learned
     */
    Slot truncatable(Slot through, Optional<Slot> transferred, Stream<Slot> learned) {
        var usual = new Slot(Math.max(0, through.number() - kept));
        var needed = transferred.filter(slot -> !isTight()).stream();
        if (!isLarge()) {
            return needed.reduce(usual, EARLIER);
        }
        var spared = learned.filter(slot ->
                !consensus.isPresiding() && !slot.isBelow(consensus.truncated()) && 2 * bytesAfter(slot) <= 3 * bound);
        return Stream.concat(needed, spared).reduce(firstNear(usual, through), EARLIER);
    }

    /** Returns the first slot of this range that {@link #isNear}; {@code last} if none is. */
    private Slot firstNear(Slot first, Slot last) {
        long low = first.number();
        long high = last.number();
        while (low < high) {
            long middle = (low + high) / 2;
            if (isNear(new Slot(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return new Slot(high);
    }

    private long bytesAfter(Slot slot) {
        if (slot.isBelow(consensus.truncated())) {
            return bytes();
        }
        return slot.isAbove(consensus.delivery().last()) ? 0 : consensus.ledgerBytes(slot);
    }

    private long untilTight() {
        return 7 * bound / 4 - bytes();
    }

    /** Whether this node takes no more decrees. */
    boolean isFull() {
        return bytes() >= FULL_FROM * bound;
    }

    /**
     * Call this once per heartbeat interval.
     *
     * @param learner the member that receives a snapshot, or the decrees after it
     * @param heartbeat the interval, in nanoseconds
     * @param now as {@code NodeClock.nanos}
     */
    void heartbeatDue(Optional<LearningMember> learner, long heartbeat, long now) {
        long free = Math.max(0, CLOSED_FROM * bound - bytes());
        closed = free == 0 ? closed + 1 : 0;
        if (learner.isPresent()) {
            long behind = bytesAfter(learner.get().last());
            long share = learner.get().share(Math.max(0, untilTight()), behind, heartbeat, now);
            grant(Math.clamp(share / 2, AT_LEAST_FOR_A_LEARNER, Math.max(AT_LEAST, free / FREELY)), free);
        } else if (isLarge()) {
            grant(Math.max(AT_LEAST, free / SLOWLY), free);
        } else {
            small = free / FREELY;
            large = free / FREELY;
        }
    }

    private void grant(long share, long free) {
        small = Math.clamp(CLOSED_FROM * bound + bound / RESERVE_FOR_SMALL - bytes(), 0, share);
        large = Math.min(0, large) + Math.min(free, share);
    }

    /** Whether there has been no room for long, because this node's snapshots fail or take too long. */
    public boolean isStuck() {
        return closed >= HEARTBEATS_CLOSED;
    }

    /** Whether some commands must wait for room in the ledger, even if all voters answer. */
    public boolean isThrottling() {
        return small <= 0 || large <= 0;
    }

    /** Which commands of clients a president may propose. */
    public Admitted admitted() {
        if (small <= 0) {
            return Admitted.NONE;
        }
        return large > 0 && consensus.hasRoom() ? Admitted.ALL : Admitted.SMALL;
    }

    /** Notes a proposed command. A large one must not keep all others waiting for long, so its debt is limited. */
    public void proposed(int bytes) {
        if (bytes <= MessageLimits.SMALL) {
            small -= bytes;
        } else {
            large = Math.max(large - bytes, -MOST_DEBT);
        }
    }

    /** Returns what this node takes of a message: without room, only that its sender lives. */
    public Optional<Message> taken(Message message) {
        if (!isFull()) {
            return Optional.of(message);
        }
        return switch (message) {
            case Accept accept -> Optional.empty();
            case Chosen chosen -> Optional.empty();
            case ChosenThrough news -> Optional.empty();
            case Heartbeat beat -> Optional.of(new Heartbeat(beat.ballot(), beat.beat(), Slot.ZERO));
            default -> Optional.of(message);
        };
    }
}
