/**
 * Builds a server from its settings: checks them, opens the journal, starts the node, then the web server.
 *
 * <p>Door: {@link ServerLauncher}. Imports: every other package of the server; nothing imports this one but the process
 * itself.
 *
 * <p>Read first: {@link SynodServerProperties}, {@link NodeConfiguration}, {@link NodeBeans}, {@link NodeLifecycle}.
 */
@NullMarked
package dev.synod.server.wiring;

import org.jspecify.annotations.NullMarked;
