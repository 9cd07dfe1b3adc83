/**
 * Starts the servers of a benchmark on loopback when they are first needed, and removes them afterwards.
 *
 * <p>Door: {@link Servers}. Imports: embedded PostgreSQL, Apache's HTTP client.
 *
 * <p>Read first: {@link Servers}.
 */
@NullMarked
package dev.synod.bench.servers;

import org.jspecify.annotations.NullMarked;
