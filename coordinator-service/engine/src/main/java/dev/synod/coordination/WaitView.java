package dev.synod.coordination;

import java.util.Optional;

/**
 * A hold in the queue of a lock, and who has that lock.
 *
 * @param holder the first of its holders; empty during a lock delay, or if the lock is kept for a hold of several locks
 * @param holders how many holds have the lock
 */
public record WaitView(HoldView hold, int queueLength, Optional<HoldView> holder, int holders) {}
