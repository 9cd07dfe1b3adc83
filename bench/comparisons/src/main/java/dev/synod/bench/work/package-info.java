/**
 * What one call of each contender does: with Synod, and with each alternative.
 *
 * <p>Door: the public classes, one for each kind of work. Imports: {@code load}, {@code servers}, the contenders.
 *
 * <p>Read first: {@link LockedTransactions}.
 */
@NullMarked
package dev.synod.bench.work;

import org.jspecify.annotations.NullMarked;
