/**
 * The REST API, version 1: sessions, locks, elections, jobs, events and the cluster.
 *
 * <p>Door: {@link RestConfiguration}. Imports: {@code dev.synod.node}, {@code dev.synod.coordination},
 * {@code dev.synod.api}, Spring Web, Jackson; never the journal, the transport or a node itself.
 *
 * <p>Read first: {@link HoldController}, then {@code dev.synod.server.rest.http}.
 */
@NullMarked
package dev.synod.server.rest;

import org.jspecify.annotations.NullMarked;
