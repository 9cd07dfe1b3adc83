/**
 * Authentication and authorization of the API: callers, their credentials, and their rights.
 *
 * <p>Door: {@link CallersFile}, {@link Caller}. Imports: Spring Boot's binder, Spring Security's JWTs; no HTTP.
 *
 * <p>Read first: {@code docs/security.md}, {@link Operation}, {@link Right}.
 */
@NullMarked
package dev.synod.server.security;

import org.jspecify.annotations.NullMarked;
