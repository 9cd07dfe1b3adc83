/**
 * The command line. Each run executes one command and ends with one exit code.
 *
 * <p>Door: {@link SynodCli}. Imports: {@code cli.*}, picocli, Jackson; it talks to nodes only over HTTP.
 *
 * <p>Read first: {@link SynodCli}, then {@link dev.synod.server.cli.command.LockCommand}.
 */
@NullMarked
package dev.synod.server.cli;

import org.jspecify.annotations.NullMarked;
