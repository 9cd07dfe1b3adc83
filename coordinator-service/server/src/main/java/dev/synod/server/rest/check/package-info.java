/**
 * The checks of each request: the audit log, the host, the caller, its rights, and the parameters.
 *
 * <p>Door: {@link RequestChecks}, which is their list. Imports: {@code dev.synod.server.rest.http},
 * {@code dev.synod.server.security}, {@code dev.synod.service}.
 *
 * <p>Read first: {@link RequestChecks}.
 */
@NullMarked
package dev.synod.server.rest.check;

import org.jspecify.annotations.NullMarked;
