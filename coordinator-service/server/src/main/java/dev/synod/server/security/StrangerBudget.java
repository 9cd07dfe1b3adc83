package dev.synod.server.security;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A token bucket for the lines of requests without an authenticated caller, so that these cannot push the others out
 * of the audit log. It holds a hundredth of the log's size. It gains a tenth of what callers write, and a tenth of the
 * log's size in the time for which lines are kept.
 */
final class StrangerBudget {

    private static final double SHARE = 0.1;

    private final LongSupplier nanos;
    private final double capacity;
    private final double perNano;
    private double bytes;
    private long refilled;

    StrangerBudget(AuditSettings settings, LongSupplier nanos) {
        this.nanos = nanos;
        capacity = settings.size().toBytes() / 100.0;
        perNano = SHARE * settings.size().toBytes() / TimeUnit.DAYS.toNanos(Math.max(1, settings.age().toDays()));
        bytes = capacity;
        refilled = nanos.getAsLong();
    }

    synchronized void callerWrote(int length) {
        bytes = Math.min(capacity, bytes + SHARE * length);
    }

    /** Returns whether a stranger's line of this length may be written, and counts it then. */
    synchronized boolean take(int length) {
        long now = nanos.getAsLong();
        bytes = Math.min(capacity, bytes + perNano * (now - refilled));
        refilled = now;
        boolean fits = length <= bytes;
        bytes -= fits ? length : 0;
        return fits;
    }
}
