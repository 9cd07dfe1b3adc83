/**
 * Runs a method for each key that this instance owns, and tells beans which keys come and go: {@code @Partitioned}.
 *
 * <p>Door: {@link PartitionedGuardFactory}, {@link PartitionRegistry}. Imports: {@code spring.aop},
 * {@code spring.schedule}, {@code client}.
 *
 * <p>Read first: {@link GroupParticipation}.
 */
@NullMarked
package dev.synod.spring.internal.partition;

import org.jspecify.annotations.NullMarked;
