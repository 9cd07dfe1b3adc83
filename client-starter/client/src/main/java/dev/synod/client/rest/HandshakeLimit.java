package dev.synod.client.rest;

import dev.synod.client.SynodException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many TLS handshakes run at once with one coordinator. Hundreds would share the processor until all of them
 * time out, and that of a keep-alive too. While a request waits here, an open connection often becomes free.
 */
final class HandshakeLimit {

    static final int AT_ONCE = 8;

    private final Semaphore free = new Semaphore(AT_ONCE, true);

    /** The right to one handshake, for one thread. */
    final class Turn {

        private boolean hasEnded;

        /** May be called again. */
        void end() {
            if (!hasEnded) {
                hasEnded = true;
                free.release();
            }
        }
    }

    /** @throws SynodException.Unavailable if the patience ends first, or if the thread is interrupted */
    Turn await(Duration patience) {
        try {
            if (free.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                return new Turn();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SynodException.Unavailable("interrupted while waiting", interrupted);
        }
        throw new SynodException.Unavailable("this process opens too many TLS connections; send fewer requests");
    }
}
