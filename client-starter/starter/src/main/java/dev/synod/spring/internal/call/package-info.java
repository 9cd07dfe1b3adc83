/**
 * Intercepts calls of annotated methods, and runs them under a lease, whatever they return.
 *
 * <p>Door: {@link GuardInterceptor}. Imports: {@code spring}, {@code client},
 * {@code internal.transaction}.
 *
 * <p>Read first: {@link LeaseInvocation}, {@link LeaseSource}, {@link CallEnd}.
 */
@NullMarked
package dev.synod.spring.internal.call;

import org.jspecify.annotations.NullMarked;
