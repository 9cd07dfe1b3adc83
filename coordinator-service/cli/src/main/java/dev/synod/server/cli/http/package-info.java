/**
 * The HTTP clients that the command line uses to talk to a node.
 *
 * <p>Door: {@link InstanceClient}. Imports: {@code java.net}, Jackson, picocli.
 *
 * <p>Read first: {@link InstanceClient}, then {@link HttpReply}.
 */
@NullMarked
package dev.synod.server.cli.http;

import org.jspecify.annotations.NullMarked;
