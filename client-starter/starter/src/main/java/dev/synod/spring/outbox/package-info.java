/**
 * The outbox: a transaction writes its events to the application's database, and any instance sends them from there.
 *
 * <p>A sender numbers the committed rows of a topic as a batch, in one statement that fails if another sender was
 * first. The cluster remembers the last number of each database. So nobody holds a lock, and anybody may send a batch
 * again. Spec: {@code Outbox.tla}.
 *
 * <p>Door: {@link EventOutbox}, {@link OutboxTable}. Imports: {@code internal.event}, {@code internal.transaction},
 * {@code spring.json}, {@code internal.jdbc}, {@code internal.jpa}, {@code spring.boot}, {@code client}, Spring's JDBC.
 *
 * <p>Read first: {@link OutboxTransaction}, {@link BatchReader}, then {@link TopicSender}.
 */
@NullMarked
package dev.synod.spring.outbox;

import org.jspecify.annotations.NullMarked;
