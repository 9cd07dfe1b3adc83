/**
 * Publishes the result of a method as an event: {@code @CausalEvent}.
 *
 * <p>Door: {@link CausalEventGuardFactory}. Imports: {@code internal.call}, {@code internal.transaction}, {@code
 * client}.
 *
 * <p>Read first: {@link ResultPublisher}.
 */
@NullMarked
package dev.synod.spring.internal.event;

import org.jspecify.annotations.NullMarked;
