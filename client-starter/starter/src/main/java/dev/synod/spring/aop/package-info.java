/**
 * What the code of an annotated method can ask for: its lock, lead, run or partition.
 *
 * <p>Door: {@link CurrentLease}. Imports: {@code client}, {@code internal.lease}.
 *
 * <p>Read first: {@link CurrentLease}.
 */
@NullMarked
package dev.synod.spring.aop;

import org.jspecify.annotations.NullMarked;
