/**
 * What an application asks and does for its operators, whichever mode it has.
 *
 * <p>Door: {@link Operators}, {@link ProblemMonitor}. Imports: {@code dev.synod.client}, {@code dev.synod.api}.
 *
 * <p>Read first: {@link ProblemMonitor}.
 */
@NullMarked
package dev.synod.spring.internal.operator;

import org.jspecify.annotations.NullMarked;
