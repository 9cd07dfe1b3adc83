/**
 * The archive: a database that keeps events after the replicated state has deleted them. It is optional.
 *
 * <p>Door: {@link dev.synod.server.archive.Archive}. Imports: {@code coordination}'s values, Spring Data.
 *
 * <p>Read first: {@link dev.synod.server.archive.Archive}, then {@link dev.synod.server.archive.ArchiveWriter}.
 */
@NullMarked
package dev.synod.server.archive;

import org.jspecify.annotations.NullMarked;
