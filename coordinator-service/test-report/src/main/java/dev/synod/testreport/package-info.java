/**
 * What the tests of all modules share: the report of a build, waiting, processes, nodes and PostgreSQL.
 *
 * <p>Door: {@link dev.synod.testreport.ClassReporter}, which JUnit finds, and {@link dev.synod.testreport.BuildReport}.
 * Imports: JUnit's launcher, Awaitility.
 *
 * <p>Read first: {@code docs/contributing.md}.
 */
@NullMarked
package dev.synod.testreport;

import org.jspecify.annotations.NullMarked;
