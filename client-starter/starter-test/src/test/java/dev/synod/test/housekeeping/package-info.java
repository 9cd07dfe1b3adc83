/**
 * The application of {@code docs/migrating.md}, which has moved from ShedLock's own providers to Synod.
 *
 * <p>Door: {@link Housekeeping}. Imports: ShedLock, Spring, the starter.
 *
 * <p>Read first: {@link Housekeeping}.
 */
@NullMarked
package dev.synod.test.housekeeping;

import org.jspecify.annotations.NullMarked;
