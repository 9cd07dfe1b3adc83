/**
 * Sends the requests of verbs to one of several nodes, and reads their answers.
 *
 * <p>Door: {@link InstanceClient}. Imports: {@code dev.synod.api}, {@code dev.synod.client}, Jackson, picocli.
 *
 * <p>Read first: {@link InstanceClient}, then {@link HttpReply}.
 */
@NullMarked
package dev.synod.server.cli.http;

import org.jspecify.annotations.NullMarked;
