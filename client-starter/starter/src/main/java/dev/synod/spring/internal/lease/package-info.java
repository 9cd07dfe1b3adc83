/**
 * The leases under which a thread works.
 *
 * <p>Door: {@link ThreadLeases}. Imports: {@code client}, {@code internal.transaction}.
 *
 * <p>Read first: {@link ThreadLeases.Scope}.
 */
@NullMarked
package dev.synod.spring.internal.lease;

import org.jspecify.annotations.NullMarked;
