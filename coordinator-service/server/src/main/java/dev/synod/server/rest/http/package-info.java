/**
 * The HTTP part of the API, without the endpoints: strict parsing, limits, waiting clients, and responses.
 *
 * <p>Door: {@link RequestContexts} on the way in, {@link ReplyWriter} on the way out. Imports: {@code
 * dev.synod.service}, {@code dev.synod.api}, Jackson, servlet, Tomcat and Spring MVC types.
 *
 * <p>Read first: {@link ApiOperation}, {@link ReplyWriter}, then {@link WaitingRequests}.
 */
@NullMarked
package dev.synod.server.rest.http;

import org.jspecify.annotations.NullMarked;
