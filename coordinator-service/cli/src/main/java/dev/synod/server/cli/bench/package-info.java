/**
 * The command {@code bench}: measures how many requests a cluster answers, and how long they take.
 *
 * <p>Door: {@link BenchCommand}. Imports: {@code cli.http}, {@code cli.process}, picocli.
 *
 * <p>Read first: {@link Load}, then {@link Workload}.
 */
@NullMarked
package dev.synod.server.cli.bench;

import org.jspecify.annotations.NullMarked;
