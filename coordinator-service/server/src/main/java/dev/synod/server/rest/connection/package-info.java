/**
 * The connections of the API's clients: who is admitted, and the fast path of ordinary requests past Spring MVC.
 *
 * <p>Door: {@link WatchedProtocol}. Imports: {@code dev.synod.server.rest.http}, {@code dev.synod.server.ops},
 * {@code dev.synod.service}, {@code dev.synod.api}, Jackson, servlet, Tomcat and Spring MVC types.
 *
 * <p>Read first: {@link Admission}, {@link IncompleteRequests}, then {@link DirectRequests}.
 */
@NullMarked
package dev.synod.server.rest.connection;

import org.jspecify.annotations.NullMarked;
