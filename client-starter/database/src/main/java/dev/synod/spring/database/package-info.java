/**
 * The mode {@code database}: the application's database takes the place of a cluster, and each instance has the engine.
 *
 * <p>Door: {@link SynodDatabaseAutoConfiguration}. Imports: {@code boot}, {@code embedded}, {@code sharedlog}.
 *
 * <p>Read first: {@link LogMember}, then {@link SynodTables}.
 */
@NullMarked
package dev.synod.spring.database;

import org.jspecify.annotations.NullMarked;
