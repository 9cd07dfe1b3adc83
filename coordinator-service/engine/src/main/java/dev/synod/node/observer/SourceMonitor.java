package dev.synod.node.observer;

import dev.synod.node.consensus.ConsensusDriver;
import dev.synod.paxos.Slot;

/**
 * Tells an observer when to leave a source that is silent or behind, since its clients wait for that source. The cause
 * may also be the observer's own link or processor. Then no other source is better, so such changes are few.
 *
 * <p>Its time is the number of this node's heartbeats. So a pause of this node does not count against the source.
 */
final class SourceMonitor {

    /** Two news messages are missing after this many heartbeat intervals. */
    private static final int HEARTBEATS_OF_SILENCE = 8;

    /** How many heartbeat intervals a source may be behind the president. */
    private static final int HEARTBEATS_BEHIND = 4;

    /** The second change is for the case that the next source is no better. */
    private static final int MOST_CHANGES = 2;

    /** Longer than a president remembers a redirect. Otherwise it would let all slow observers learn from itself. */
    private static final int HEARTBEATS_TO_FORGET = 400;

    private final ConsensusDriver consensus;
    private long now;
    private long newsAt;

    /** An observer that is behind its source expects large messages. A delay then says little about the source. */
    private boolean isUpToDate;

    /** Whether no source has answered since the first change. */
    private boolean isChanging;

    private Slot awaited = Slot.ZERO;
    private long awaitedSince;
    private int changes;
    private long changedAt;

    SourceMonitor(ConsensusDriver consensus) {
        this.consensus = consensus;
    }

    void heartbeatDue() {
        now++;
    }

    /** Notes the last slot that the source knows. */
    void onNews(Slot announced) {
        isUpToDate = !lacks(announced);
        isChanging = false;
        newsAt = now;
    }

    /** Notes a slot that the president knows, from its answer to a read or a keep-alive. */
    void onReadPosition(Slot through) {
        if (!lacks(awaited)) {
            awaited = through;
            awaitedSince = now;
        }
    }

    /** Forgets what it knows of the source. */
    void reset() {
        newsAt = now;
        isUpToDate = false;
        awaited = Slot.ZERO;
    }

    boolean isSilent() {
        return (isUpToDate || isChanging) && now - newsAt > HEARTBEATS_OF_SILENCE;
    }

    boolean isBehind() {
        return isUpToDate && lacks(awaited) && now - awaitedSince > HEARTBEATS_BEHIND;
    }

    /** Counts a change of the source. Returns false if there were too many lately. */
    boolean tryChange() {
        changes = now - changedAt > HEARTBEATS_TO_FORGET ? 0 : changes;
        if (changes == MOST_CHANGES) {
            return false;
        }
        changes++;
        isChanging = changes < MOST_CHANGES;
        changedAt = now;
        return true;
    }

    private boolean lacks(Slot slot) {
        return slot.isAbove(consensus.chosenThrough());
    }
}
