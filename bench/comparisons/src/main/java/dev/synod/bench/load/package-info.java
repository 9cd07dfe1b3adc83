/**
 * Measures calls in short turns, and checks that none has lost an update. It knows no contender.
 *
 * <p>Door: {@link Turns}. Imports: the JDK.
 *
 * <p>Read first: {@link Turns}.
 */
@NullMarked
package dev.synod.bench.load;

import org.jspecify.annotations.NullMarked;
