/**
 * Synod's locks and elections for other APIs: {@code java.util.concurrent.locks.Lock}, Spring Integration and ShedLock.
 *
 * <p>Door: {@link ThreadLocks}, {@link SynodLockRegistry}, {@link SynodLeaderInitiator}, {@link SynodLockProvider}.
 * Imports: {@code client}, {@code internal.call}, {@code spring.boot}, {@code internal.transaction}, and each library
 * if present.
 *
 * <p>Read first: {@link SynodLock}, then {@link LimitedHold}.
 */
@NullMarked
package dev.synod.spring.adapter;

import org.jspecify.annotations.NullMarked;
