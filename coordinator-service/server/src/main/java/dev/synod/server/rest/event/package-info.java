/**
 * The endpoints of events: publish, read, stream, and compare.
 *
 * <p>Door: {@link EventApiConfiguration}. Imports: {@code dev.synod.service}, {@code dev.synod.server.rest.http},
 * {@code dev.synod.server.security}, {@code dev.synod.coordination}, {@code dev.synod.api}, Jackson, Spring Web.
 *
 * <p>Read first: {@link TopicController}, then {@link EventFormats}.
 */
@NullMarked
package dev.synod.server.rest.event;

import org.jspecify.annotations.NullMarked;
