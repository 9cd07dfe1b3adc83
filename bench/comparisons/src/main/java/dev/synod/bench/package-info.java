/**
 * The program behind {@code bench/run}: which comparisons there are, and how their figures are printed.
 *
 * <p>Door: {@link Benchmark}. Imports: the packages below it, picocli.
 *
 * <p>Read first: {@code Comparisons}.
 */
@NullMarked
package dev.synod.bench;

import org.jspecify.annotations.NullMarked;
