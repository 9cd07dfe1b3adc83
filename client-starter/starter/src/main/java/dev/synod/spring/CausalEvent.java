package dev.synod.spring;

import dev.synod.client.SynodException;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Publishes the method's return value as an event, exactly if its transaction commits.
 *
 * <pre>{@code
 * @Transactional
 * @CausalEvent(topic = "orders", type = "order.placed", key = "#{#result.order}")
 * public OrderPlaced place(String order, long cents) { ... }
 * }</pre>
 *
 * <p>A JDBC or JPA transaction writes the event to the table {@code synod_outbox} just before its commit. The value is
 * written as JSON then, so an entity has its new version. If Synod would refuse the event, the commit fails. After the
 * commit, the caller waits until the event is stored, for at most {@code synod.client.outbox.wait-at-most}, and gets no
 * exception: a relay sends what is left. Within a topic, events keep the order in which their methods returned.
 *
 * <p>Nothing is published if the method throws, or returns null or an empty {@link Optional}. The value of a stage or a
 * future is published when that completes, and so is each element of a {@code Mono}, a {@code Flux} or another
 * publisher. Of Kotlin's {@code Result}, only the value of a success is published. The key is computed as soon as the
 * value is there.
 *
 * <p>Without a transaction, the event is committed to the outbox when the method has returned. A read-only transaction
 * publishes it after its end. One of JTA, R2DBC or MongoDB has no outbox, so the call fails before it begins, with an
 * {@link IllegalStateException}. With {@code synod.client.outbox.enabled=false}, all publish after their commit.
 *
 * <p>It does not protect events that have no outbox: they are lost if the instance dies. If publishing fails,
 * the caller gets the {@link SynodException}, and the work is not undone. A reactive transaction only logs that.
 * Once publishing has begun, a cancellation or an interrupt does not stop it. A publisher that is cancelled after its
 * work and before the request has no event, so put this annotation and {@code @Transactional} on one method.
 *
 * <p>A reactive transaction is seen only if the method itself is reactive. A blocking method in it publishes at once,
 * even if the transaction is then rolled back. Transactions that Spring does not manage are not seen, nor those of
 * Kafka, JMS or RabbitMQ alone.
 */
@Documented
@Reflective(MethodHints.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface CausalEvent {

    /** Name of the topic. May contain placeholders and SpEL over the parameters, as in {@link DistributedLock#name}. */
    String topic();

    /**
     * Type of the event, 1 to 200 characters, no control characters. Default: the name of the method. Set it if a
     * Kotlin function is internal or uses value classes, because the compiler then changes its name.
     */
    String type() default "";

    /**
     * Key of the event, for example an order's id. May contain placeholders and SpEL over the parameters and
     * {@code #result}. Of a key longer than 500 characters, the beginning and a digest are stored. Default: no key.
     */
    String key() default "";
}
