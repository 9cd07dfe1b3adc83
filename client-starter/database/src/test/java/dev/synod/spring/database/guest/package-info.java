/**
 * The tests of two applications, as their authors would write them. {@code ApplicationTestsTest} runs them.
 *
 * <p>Door: {@link Suite}. Imports: {@code spring}, Spring Boot's tests.
 *
 * <p>Read first: {@link Clinic}.
 */
@NullMarked
package dev.synod.spring.database.guest;

import org.jspecify.annotations.NullMarked;
