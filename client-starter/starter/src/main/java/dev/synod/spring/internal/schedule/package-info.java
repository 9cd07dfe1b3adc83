/**
 * The one runner of scheduled work: it takes the triggers from Spring's scheduler, makes the calls, and ends hung ones.
 *
 * <p>Door: {@link Runner}, {@link ScheduledWork}. Imports: {@code internal.call}, {@code internal.transaction},
 * {@code client}.
 *
 * <p>Read first: {@link ScheduledWork}, {@link CallOrder}, {@link SupervisedCalls}.
 */
@NullMarked
package dev.synod.spring.internal.schedule;

import org.jspecify.annotations.NullMarked;
