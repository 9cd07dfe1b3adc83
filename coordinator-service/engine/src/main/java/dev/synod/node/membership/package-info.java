/**
 * Changes of the cluster itself: its members, its feature level, its memory limit and who presides.
 *
 * <p>Door: {@link MembershipChanges}. Imports: {@code node.port}, {@code node.consensus}, {@code node.request},
 * {@code node.observer}.
 *
 * <p>Read first: {@link MembershipChanges}, {@link Upgrade}, {@link PresidencyTransfer}.
 */
@NullMarked
package dev.synod.node.membership;

import org.jspecify.annotations.NullMarked;
