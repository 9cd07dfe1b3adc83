/**
 * HTTP for clients of Synod: the starter and the command line.
 *
 * <p>Door: {@link dev.synod.api.http.HttpConnection}, {@link dev.synod.api.http.PathNames}.
 * Imports: {@code api.host}, {@code client}, Apache HttpCore.
 *
 * <p>Read first: {@link dev.synod.api.http.HttpConnection}.
 */
@NullMarked
package dev.synod.api.http;

import org.jspecify.annotations.NullMarked;
