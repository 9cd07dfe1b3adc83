package dev.synod.spring;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.event.Event;
import dev.synod.client.Leadership;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Calls the method in one instance for each event of a topic, one event after the other.
 *
 * <pre>{@code
 * @CausalListener(topic = "orders", name = "billing.invoices", types = "order.placed")
 * public void invoice(OrderPlaced placed, Event event) { ... }
 * }</pre>
 *
 * <p>Another instance takes over if that one ends or loses its session. A durable cursor, stored under the listener's
 * name, remembers the last processed event. No event comes before those of its topic that caused it. Listeners of
 * different topics do not wait for each other: if the order of two events matters, publish them in one topic.
 *
 * <p>The method may have these parameters, in any order: {@link Event}, {@link CausalStamp}, {@link Leadership}, and at
 * most one parameter of another type, into which the event's data is converted.
 *
 * <p>If the method throws, it is called again with the same event, and later events wait, until it succeeds or
 * has used its {@link #attempts}.
 *
 * <p>A {@code @Transactional} method and its cursor share one transaction if the table {@code synod_cursor} exists, so
 * its writes to that database happen exactly once. That does not apply if the transaction may need a tenant, is
 * read-only, or names a manager, a propagation or a timeout. Otherwise the cursor is in the cluster, and an event is
 * delivered again if the instance dies or loses its lead after the call and before the cursor has moved. The calls of
 * up to 100 ms share one move ({@code synod.client.listener.commit-interval}).
 *
 * <p>With {@code synod.client.listener.cursor=database}, all listeners share a transaction with their cursors. It has
 * the isolation of the method's {@code @Transactional}, unless that is {@code READ_UNCOMMITTED} or names a manager.
 * Its timeout does not apply. Serializable listeners may conflict with each other, which
 * repeats a call. With {@code REQUIRES_NEW}, the method commits without the cursor, so its writes may happen twice.
 *
 * <p>It does not protect against repeated effects outside that database, such as an e-mail that is sent twice. The
 * receiver can tell them by the event's id.
 *
 * <p>The topic keeps the listener's unread events. If there are too many, it refuses new ones.
 */
@Documented
@Reflective(MethodHints.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface CausalListener {

    /** Name of the topic. May contain placeholders and SpEL over beans, which are resolved at start-up. */
    String topic();

    /**
     * Name of the listener, unique in the cluster; its cursor is stored under this name, so a new name starts with a
     * new cursor. May contain placeholders and SpEL over beans. Default: {@code application.bean.method}, where
     * {@code application} is {@code spring.application.name}.
     */
    String name() default "";

    /**
     * The types of the events that the method gets; it passes all others. {@code *} stands for any text. May contain
     * placeholders. Default: all types. But a parameter for the data then takes only one type, and fails with an event
     * of another, unless it is an {@code Object}, a {@code Map}, a JSON tree or an abstract class.
     */
    String[] types() default {};

    /**
     * How often an event is tried before it is moved to the {@link #deadLetter} topic. Default: 3 if that topic is
     * named, and otherwise without end.
     */
    int attempts() default 0;

    /**
     * The topic that gets a {@link DeadLetter} for each event that has used its {@link #attempts}. May contain
     * placeholders and SpEL over beans. Default: the listener's name with {@code .dead}.
     */
    String deadLetter() default "";

    /** Where a listener without a cursor starts. Default: at the oldest stored event. */
    From from() default From.EARLIEST;

    /** Whether the listener can do without events. Default: it cannot, so the topic keeps the unread ones. */
    WhenTrimmed whenTrimmed() default WhenTrimmed.STOP;

    /** A position in a topic. */
    enum From {
        /** At the oldest event that the cluster still stores. */
        EARLIEST,
        /** After the newest event. */
        LATEST
    }

    /** What a listener does if its next events have been deleted. */
    enum WhenTrimmed {
        /**
         * The topic keeps the unread events, unless it is one of the cluster's own. If some are missing anyway, the
         * listener receives no events until an operator moves its cursor.
         */
        STOP,
        /** The topic may delete unread events. The listener goes on with the oldest, and logs which it has missed. */
        SKIP
    }
}
