/**
 * The client of Synod: a process's session, the locks, leads and runs that belong to it, and events. The client decides
 * by its own monotonic clock when they may be lost, without asking Synod.
 *
 * <p>Door: {@link Locks}, {@link Elections}, {@link Runs}, {@link Events}. Imports: {@code api}; no framework.
 *
 * <p>Read first: {@link Lease}, then {@link SynodClient}, the requests.
 */
@NullMarked
package dev.synod.client;

import org.jspecify.annotations.NullMarked;
