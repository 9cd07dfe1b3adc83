/**
 * HTTP for clients of Synod: the starter and the command line.
 *
 * <p>Door: {@link dev.synod.client.internal.http.HttpConnection}, {@link dev.synod.client.internal.http.PathNames}.
 * Imports: {@code api.internal.host}, {@code client}, Apache HttpCore.
 *
 * <p>Read first: {@link dev.synod.client.internal.http.HttpConnection}.
 */
@NullMarked
package dev.synod.client.internal.http;

import org.jspecify.annotations.NullMarked;
