/**
 * Connects an application to a node in a container that a test or Docker Compose starts.
 *
 * <p>Door: {@link SynodContainer}, with Boot's {@code @ServiceConnection}. Imports: {@code spring.boot}; and, if
 * present, Testcontainers and Boot's modules for it and for Docker Compose.
 *
 * <p>Read first: {@link SynodContainer}, then the factories, which {@code META-INF/spring.factories} names.
 */
@NullMarked
package dev.synod.spring.container;

import org.jspecify.annotations.NullMarked;
