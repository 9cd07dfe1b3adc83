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
 * Publishes the method's return value as an event, after its transaction has committed.
 *
 * <pre>{@code
 * @Transactional
 * @CausalEvent(topic = "orders", type = "order.placed", key = "#{#result.order}")
 * public OrderPlaced place(String order, long cents) { ... }
 * }</pre>
 *
 * <p>Without a transaction, the event is published when the method has returned. Nothing is published if the method
 * throws, or returns null or an empty {@link Optional}. The value of a stage or a future is published when that
 * completes. Each element of a {@code Mono}, a {@code Flux} or another publisher is published before the subscriber
 * gets it. Of Kotlin's {@code Result}, only the value of a success is published.
 *
 * <p>The events of a transaction are published in the order in which their methods returned, and before Spring calls
 * the transaction's other listeners. The transaction keeps its database connection meanwhile. With
 * {@code @EnableTransactionManagement(mode = ASPECTJ)}, the method's own listeners are called first.
 *
 * <p>A reactive transaction is seen only if the method itself is reactive. A blocking method in it publishes at once,
 * even if the transaction is then rolled back. Transactions that Spring does not manage are not seen, nor those of
 * Kafka, JMS or RabbitMQ alone.
 *
 * <p>The key is computed as soon as the value is there. The value is written as JSON after the commit: an entity then
 * has its new version, and all later changes of the transaction.
 *
 * <p>If publishing fails, the caller gets the {@link SynodException}, but the method's work is not undone. After a
 * reactive transaction, the failure is logged instead. Once publishing has begun, a cancellation or an interrupt does
 * not stop it. If Synod cannot be reached, each call waits for 10 seconds, and so does its database connection.
 *
 * <p>It does not protect against a missing event: if the instance dies after the commit and before the event is
 * published, nobody publishes it. Nor is there an event if a publisher is cancelled after its work and before the
 * request, as during the commit of a {@code @Transactional} method that it calls: put both annotations on one method.
 * An event that must never be missing has to be stored in the same transaction first (outbox table).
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
