/**
 * Tests of the admission of clients, which need no server.
 *
 * <p>Door: none. Imports: {@code dev.synod.server.rest.connection}.
 *
 * <p>Read first: {@code AdmissionTest}.
 */
@NullMarked
package dev.synod.server.http;

import org.jspecify.annotations.NullMarked;
