package dev.synod.client.internal;

import dev.synod.api.event.PublishRequest;
import dev.synod.client.SynodException;
import java.util.BitSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The lanes in which a session publishes. A lane has one request at a time, each with a higher number. So the cluster
 * remembers one number for a lane, and knows a repetition however late it comes.
 */
final class PublishLanes {

    private static final long PATIENCE_SECONDS = 10;

    private final Semaphore free = new Semaphore(PublishRequest.LANES, true);
    private final BitSet taken = new BitSet();
    private long numbered;

    /** A lane, and the number of its request. */
    record Ticket(int lane, long number) {}

    /** Takes the lowest free lane, so that the cluster remembers only as many as there are threads at once. */
    Ticket take() {
        try {
            if (!free.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new SynodException.Unavailable(
                        "this process publishes more events than Synod answers in time; publish fewer at once");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SynodException.Unavailable("interrupted while waiting", interrupted);
        }
        synchronized (this) {
            int lane = taken.nextClearBit(0);
            taken.set(lane);
            return new Ticket(lane, ++numbered);
        }
    }

    synchronized void giveBack(Ticket ticket) {
        taken.clear(ticket.lane());
        free.release();
    }
}
