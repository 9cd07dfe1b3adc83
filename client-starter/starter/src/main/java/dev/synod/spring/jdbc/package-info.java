/**
 * Names the database schema that has Synod's tables.
 *
 * <p>Door: {@link TableSchema}. Imports: nothing of Synod.
 *
 * <p>Read first: {@link TableSchema}.
 */
@NullMarked
package dev.synod.spring.jdbc;

import org.jspecify.annotations.NullMarked;
