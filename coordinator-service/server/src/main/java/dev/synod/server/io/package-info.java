/**
 * The thread that the transport and the REST API share. They do not know each other.
 *
 * <p>Door: {@link EventLoop}. Imports: only the JDK.
 *
 * <p>Read first: {@link EventLoop}.
 */
@NullMarked
package dev.synod.server.io;

import org.jspecify.annotations.NullMarked;
