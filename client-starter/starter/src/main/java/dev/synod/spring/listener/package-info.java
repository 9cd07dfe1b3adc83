/**
 * Calls methods with the events of a topic. One process reads for each listener, and a cursor stores its position.
 *
 * <p>Door: {@link CausalCursor}. Imports: {@code spring}, {@code internal.call}, {@code spring.boot},
 * {@code internal.jdbc}, {@code internal.transaction}, {@code client}, Jackson, and Spring's JDBC if present.
 *
 * <p>Read first: {@link ListenerLoop}, then {@link ListenerParticipation} and the cursors.
 */
@NullMarked
package dev.synod.spring.listener;

import org.jspecify.annotations.NullMarked;
