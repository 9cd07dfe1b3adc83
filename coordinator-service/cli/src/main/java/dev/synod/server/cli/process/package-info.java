/**
 * Ends processes in time: this one with its parent, and those that a command started.
 *
 * <p>Door: {@link ParentWatch}, {@link ProcessTermination}. Imports: {@code java.lang.Process}.
 *
 * <p>Read first: {@link ProcessTermination}.
 */
@NullMarked
package dev.synod.server.cli.process;

import org.jspecify.annotations.NullMarked;
