package dev.synod.node.observer;

import dev.synod.paxos.Slot;

/**
 * Notices that a voter hears of chosen decrees, but does not get them. It asks the president for them, so this happens
 * if the president does not hear it.
 */
final class StalledLedger {

    /** After this many heartbeat intervals without a new decree, the ledger has stalled. */
    private static final int HEARTBEATS = 20;

    private Slot announced = Slot.ZERO;
    private Slot known = Slot.ZERO;
    private int heartbeats;

    void onAnnounced(Slot chosenThrough) {
        announced = chosenThrough;
    }

    void heartbeatDue(Slot chosenThrough) {
        boolean waits = isStalled() || chosenThrough.equals(known);
        heartbeats = waits && announced.isAbove(chosenThrough) ? Math.min(heartbeats + 1, HEARTBEATS) : 0;
        known = chosenThrough;
    }

    /** Notes that the president answers. The link is only slow, and a second source would make it slower. */
    void onAnswer() {
        heartbeats = 0;
    }

    /** Stays true until the voter has caught up, or the president answers. */
    boolean isStalled() {
        return heartbeats == HEARTBEATS;
    }
}
