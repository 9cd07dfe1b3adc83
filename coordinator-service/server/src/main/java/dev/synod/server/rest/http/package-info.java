/**
 * The HTTP part of the API, without the endpoints: strict parsing, limits, waiting clients, and responses.
 *
 * <p>Door: {@link Dispatcher}. Imports: {@code dev.synod.service}, {@code dev.synod.api},
 * {@code dev.synod.server.security}, Jackson and Spring Web.
 *
 * <p>Read first: {@link Dispatcher}, {@link RestRequest}, then {@link ReplyWriter}.
 */
@NullMarked
package dev.synod.server.rest.http;

import org.jspecify.annotations.NullMarked;
