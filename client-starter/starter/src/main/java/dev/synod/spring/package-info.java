/**
 * The annotations for an application's methods: which instance may run them, when, and how often.
 *
 * <p>Door: {@link LeaderOnly}, {@link DistributedLock}, {@link OncePerCluster}, {@link Fenced}, {@link CausalEvent},
 * {@link CausalListener}, {@link Partitioned}. Imports: Spring's hints for native images.
 *
 * <p>Read first: {@link LeaderOnly}, then {@link Otherwise} and {@link WhenLost}.
 */
@NullMarked
package dev.synod.spring;

import org.jspecify.annotations.NullMarked;
