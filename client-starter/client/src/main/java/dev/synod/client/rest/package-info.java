/**
 * The REST client. It repeats a request with the same ids if that can settle it, at any node that answers.
 *
 * <p>Door: {@link Synod}, {@link RestSynodClient}. Imports: {@code client}, {@code client.internal.json}, {@code api},
 * Jackson, Resilience4j.
 *
 * <p>Read first: {@link RestSynodClient}, then {@code Endpoints}, the retries, and {@code CommandSender}, the
 * requests that threads share.
 */
@NullMarked
package dev.synod.client.rest;

import org.jspecify.annotations.NullMarked;
