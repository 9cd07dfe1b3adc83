/** The tests of two applications, as their authors would write them. {@code ApplicationTestsTest} runs them. */
@NullMarked
package dev.synod.spring.database.guest;

import org.jspecify.annotations.NullMarked;
