/**
 * Runs a method for each key that this instance owns, and tells beans which keys come and go: {@code @Partitioned}.
 *
 * <p>Door: {@link PartitionedGuardFactory}, {@link PartitionRegistry}. Imports: {@code internal.call},
 * {@code internal.schedule}, {@code client}.
 *
 * <p>Read first: {@link GroupParticipation}.
 */
@NullMarked
package dev.synod.spring.internal.partition;

import org.jspecify.annotations.NullMarked;
