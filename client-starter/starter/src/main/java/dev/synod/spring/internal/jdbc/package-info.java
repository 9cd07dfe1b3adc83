/**
 * Synod's tables in the application's database: where they are, whether they exist, and who creates them. Each feature
 * keeps its own SQL.
 *
 * <p>Door: {@link Table}, {@link TableSet}. Imports: Spring's JDBC, and {@code api.internal.sql}.
 *
 * <p>Read first: {@link TableSet}.
 */
@NullMarked
package dev.synod.spring.internal.jdbc;

import org.jspecify.annotations.NullMarked;
