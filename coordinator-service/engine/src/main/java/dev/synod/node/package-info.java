/**
 * The node: one loop that connects Paxos and the coordination state with a journal, a transport and a clock.
 *
 * <p>Door: {@link Node}. Imports: {@code node.*}, {@code paxos}, {@code coordination}.
 *
 * <p>Read first: {@link Node}, {@link NodeCore}.
 */
@NullMarked
package dev.synod.node;

import org.jspecify.annotations.NullMarked;
