/**
 * Stands for elections, and lets only the leader run a method or a bean: {@code @LeaderOnly}.
 *
 * <p>Door: {@link LeaderOnlyGuardFactory}, {@link ElectionRegistry}. Imports: {@code internal.call}, {@code client}.
 *
 * <p>Read first: {@link ElectionParticipation}.
 */
@NullMarked
package dev.synod.spring.internal.leader;

import org.jspecify.annotations.NullMarked;
