package dev.synod.client;

import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Names the holds of one session, and knows which of them this process still wants. A request that was delayed, for
 * example in a paused node, can get its lock after the caller has given up. No id is used twice, so it is always safe
 * to release such a hold.
 */
final class HoldIds {

    private final String prefix = UUID.randomUUID().toString().replace("-", "") + "-";
    private final AtomicLong last = new AtomicLong();
    private final Set<String> inUse = ConcurrentHashMap.newKeySet();

    /** Returns a new id. It is in use until {@link #giveUp}. */
    String next() {
        var hold = prefix + last.incrementAndGet();
        inUse.add(hold);
        return hold;
    }

    /** Notes that nobody asks for this hold, has it or releases it any more. */
    void giveUp(String hold) {
        inUse.remove(hold);
    }

    /** Whether the id is from {@link #next}, and was given up. */
    boolean isGivenUp(String hold) {
        return hold.startsWith(prefix) && !inUse.contains(hold);
    }
}
