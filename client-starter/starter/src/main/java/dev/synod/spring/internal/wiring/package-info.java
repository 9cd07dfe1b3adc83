/**
 * What the auto-configurations share: executors, lifecycles, and conditions on types that Spring Boot has moved.
 *
 * <p>Door: each type by itself. Imports: {@code client}, {@code spring.advisor}, {@code internal.call}.
 *
 * <p>Read first: {@link ClientExecutors}, {@link ReadyLifecycle}.
 */
@NullMarked
package dev.synod.spring.internal.wiring;

import org.jspecify.annotations.NullMarked;
