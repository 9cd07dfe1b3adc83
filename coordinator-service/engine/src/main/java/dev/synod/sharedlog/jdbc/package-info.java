/**
 * The shared log in PostgreSQL, H2, MySQL or MariaDB, in plain JDBC. No rule about locks is written in SQL.
 *
 * <p>Door: {@link JdbcLogStore}. Imports: {@code sharedlog}, {@code java.sql}.
 *
 * <p>Read first: {@link JdbcLogStore}, then {@link LogDialect}.
 */
@NullMarked
package dev.synod.sharedlog.jdbc;

import org.jspecify.annotations.NullMarked;
