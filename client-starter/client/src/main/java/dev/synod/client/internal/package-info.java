/**
 * Keeps a process's session alive, and implements the client's interfaces on it.
 *
 * <p>Door: {@link SessionKeeper}, {@link SessionLocks}. Imports: {@code client}, {@code api}; no framework.
 *
 * <p>Read first: {@link ActiveSession}, {@link SessionLease}, and {@link Timers}, the clock.
 */
@NullMarked
package dev.synod.client.internal;

import org.jspecify.annotations.NullMarked;
