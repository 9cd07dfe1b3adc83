/**
 * The ports for clients, on Netty's HTTP codec: TLS, the limits of connections, and who is admitted.
 *
 * <p>Door: {@link HttpConfiguration}. Imports: {@code dev.synod.server.rest.http}, {@code dev.synod.server.tls},
 * Netty, and Spring Boot's interfaces for web servers.
 *
 * <p>Read first: {@link ServedConnection}, {@link Exchange}, then {@link Admission}.
 */
@NullMarked
package dev.synod.server.http;

import org.jspecify.annotations.NullMarked;
