/**
 * Learning without a vote: a node chooses a source of decrees, and feeds the nodes that have chosen it.
 *
 * <p>Door: {@link ObserverSync}, {@link ObserverFeed}. Imports: {@code node.port}, {@code node.consensus}.
 *
 * <p>Read first: {@link ObserverSync}, {@link ObserverFeed}.
 */
@NullMarked
package dev.synod.node.observer;

import org.jspecify.annotations.NullMarked;
