/**
 * Names in SQL, for the starter and the log in a database. Both must read one setting as the same schema.
 *
 * <p>Door: {@link dev.synod.api.internal.sql.SchemaName}. Imports: {@code java}.
 *
 * <p>Read first: {@link dev.synod.api.internal.sql.SchemaName}.
 */
@NullMarked
package dev.synod.api.internal.sql;

import org.jspecify.annotations.NullMarked;
