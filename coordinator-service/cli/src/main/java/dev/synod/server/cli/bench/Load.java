package dev.synod.server.cli.bench;

import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Decides when the clients send their requests. All clients of one measurement share it. Each calls it in a thread of
 * its own.
 */
final class Load {

    /** Sends one request of a client, and waits for the answer. */
    interface Request {

        HttpReply send() throws IOException;
    }

    /** The time, in nanoseconds. In a test it passes at once. */
    interface Time {

        long nanos();

        /** May return a little late; that counts for the request. */
        void waitUntil(long nanos);
    }

    /** The time of this machine. */
    static final Time REAL = new Time() {

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void waitUntil(long nanos) {
            for (long left = nanos - nanos(); left > 0; left = nanos - nanos()) {
                LockSupport.parkNanos(left);
            }
        }
    };

    /**
     * How long a client waits after a request without success. If its instance refuses and the others do not, it would
     * otherwise take most requests from the clients that could send them.
     */
    private static final long PAUSE = Duration.ofMillis(10).toNanos();

    /** How long requests may still be sent that were due in time, while all clients waited for answers. */
    private static final long DELAY = Duration.ofSeconds(1).toNanos();

    private final Time time;
    private final long begin;
    private final long end;
    private final AtomicLong requests = new AtomicLong();

    /** Begins now. */
    Load(Duration lasts, Time time) {
        this.time = time;
        begin = time.nanos();
        end = begin + lasts.toNanos();
    }

    /** Sends each request as soon as the last one is answered. So it finds how many requests a second are possible. */
    Measurement closedLoop(Request request) {
        var measured = new Measurement();
        // On a busy machine, a short measurement may be over before this thread has begun.
        for (boolean isDue = end != begin; isDue; isDue = time.nanos() - end < 0) {
            send(request, time.nanos(), measured);
        }
        return measured.during(time.nanos() - begin); // the rates are added, so a late client counts less
    }

    /**
     * Sends requests at a steady rate, like many users who do not wait for each other. Whichever client is free sends
     * the next one. Its time counts from the moment at which it was due: if the cluster pauses, all requests that are
     * due meanwhile take longer, and not only those that were sent before.
     *
     * @param perSecond the rate of all clients together
     */
    Measurement openLoop(double perSecond, Request request) {
        var measured = new Measurement();
        for (long due = nextDue(perSecond); due - end < 0; due = nextDue(perSecond)) {
            time.waitUntil(due);
            if (time.nanos() - end > DELAY) {
                measured.unsent(time.nanos() - due);
            } else {
                send(request, due, measured);
            }
        }
        return measured.during(end - begin);
    }

    private long nextDue(double perSecond) {
        return begin + (long) (requests.getAndIncrement() * 1e9 / perSecond);
    }

    private void send(Request request, long since, Measurement measured) {
        boolean isSuccess = false;
        try {
            var reply = request.send();
            isSuccess = measured.answered(reply, time.nanos() - since);
        } catch (IOException unanswered) {
            measured.failed(unanswered, time.nanos() - since);
        }
        if (!isSuccess) {
            time.waitUntil(time.nanos() + PAUSE);
        }
    }
}
