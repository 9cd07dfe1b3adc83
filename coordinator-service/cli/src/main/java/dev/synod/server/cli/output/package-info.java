/**
 * What the commands print: tables for people, which fit the terminal, or JSON for programs.
 *
 * <p>Door: {@link OutputOptions}, {@link TextTable}. Imports: picocli, Jackson.
 *
 * <p>Read first: {@link TextTable}.
 */
@NullMarked
package dev.synod.server.cli.output;

import org.jspecify.annotations.NullMarked;
