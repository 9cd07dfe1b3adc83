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
 * @CausalListener(topic = "orders", name = "billing.invoices")
 * public void invoice(OrderPlaced placed, Event event) { ... }
 * }</pre>
 *
 * <p>Another instance takes over if that one ends or loses its session. A durable cursor, stored under the listener's
 * name, remembers the last processed event. No event comes before those of its topic that caused it. Listeners of
 * different topics do not wait for each other: if the order of two events matters, publish them in one topic.
 *
 * <p>The method may have these parameters, in any order: {@link Event}, {@link CausalStamp}, {@link Leadership}, and at
 * most one parameter of another type, into which the event's data is converted. It gets the events of all types.
 *
 * <p>If the method throws, it is called again with the same event, and later events wait. With
 * {@code synod.client.listener.cursor=database}, the method and the cursor share one transaction, so the method's
 * writes to that database happen exactly once. With {@code cluster}, an event is delivered again if the instance dies
 * or loses its lead after the call and before the cursor has moved. If the listener is behind, the calls of up to
 * 100 ms share one move ({@code synod.client.listener.commit-interval}).
 *
 * <p>The shared transaction is {@code REPEATABLE_READ} or {@code SERIALIZABLE} if the method's {@code @Transactional}
 * says so and names no manager. Its timeout does not apply. Serializable listeners may conflict with each other, which
 * repeats a call. With {@code REQUIRES_NEW}, the method commits without the cursor, so its writes may happen twice.
 *
 * <p>It does not protect against repeated effects outside that database, such as an e-mail that is sent twice. The
 * receiver can tell them by the event's id. Nor do publishers wait for a listener: without an archive, a topic deletes
 * its oldest events, read or not, and {@link #whenTrimmed} says what happens then.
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

    /** Where a listener without a cursor starts. Default: at the oldest stored event. */
    From from() default From.EARLIEST;

    /** What happens if the next events have been deleted before the listener read them. Default: it stops. */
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
        /** It logs an error and receives no events until an operator moves its cursor. */
        STOP,
        /** It continues with the oldest stored event and logs which events it has missed. */
        SKIP
    }
}
