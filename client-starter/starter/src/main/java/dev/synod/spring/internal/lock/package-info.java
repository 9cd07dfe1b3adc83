/**
 * Runs a call under a lock or a permit: {@code @DistributedLock} and {@code @ClusterConcurrencyLimit}.
 *
 * <p>Door: {@link DistributedLockGuardFactory}, {@link ClusterConcurrencyLimitGuardFactory}. Imports:
 * {@code internal.call}, {@code internal.transaction}, {@code internal.jpa}, {@code client}.
 *
 * <p>Read first: {@link LockSource}.
 */
@NullMarked
package dev.synod.spring.internal.lock;

import org.jspecify.annotations.NullMarked;
