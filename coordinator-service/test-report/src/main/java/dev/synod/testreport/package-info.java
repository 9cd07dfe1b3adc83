/**
 * Reports the tests of a build: a line for each class, a command that repeats each failure, and the slowest classes.
 *
 * <p>Door: {@link dev.synod.testreport.ClassReporter}, which JUnit finds, and {@link dev.synod.testreport.BuildReport}.
 * Imports: JUnit's launcher.
 *
 * <p>Read first: {@code docs/contributing.md}.
 */
@NullMarked
package dev.synod.testreport;

import org.jspecify.annotations.NullMarked;
