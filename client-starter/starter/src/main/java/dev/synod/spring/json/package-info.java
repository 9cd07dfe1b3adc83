/**
 * The data of events as JSON, written and read by the application's own mapper.
 *
 * <p>Door: {@link ApplicationJson}. Imports: Spring's beans, Jackson 3, and Jackson 2 if the application has it.
 *
 * <p>Read first: {@link ApplicationJson}.
 */
@NullMarked
package dev.synod.spring.json;

import org.jspecify.annotations.NullMarked;
