/**
 * Host names and their addresses, for nodes and clients. Neither should stop if the name service does.
 *
 * <p>Door: {@link dev.synod.api.internal.host.HostAddresses}, {@link dev.synod.api.internal.host.LocalHost}. Imports:
 * {@code java}.
 *
 * <p>Read first: {@link dev.synod.api.internal.host.HostAddresses}.
 */
@NullMarked
package dev.synod.api.internal.host;

import org.jspecify.annotations.NullMarked;
