package dev.synod.spring;

import dev.synod.client.LockUnavailableException;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.core.annotation.AliasFor;

/**
 * Limits how many calls work at the same time in the whole cluster.
 *
 * <pre>{@code
 * @ClusterConcurrencyLimit(name = "reports", limit = 3, waitAtMost = "10s")
 * public Report render(long customer) {
 *     return renderer.render(customer);
 * }
 * }</pre>
 *
 * <p>All methods with the same name share one limit, and calls inside such a call count as one. Spring's own
 * {@code @ConcurrencyLimit} counts the calls of one instance.
 *
 * <p>A call counts until its work has ended: with a stage, a future or a publisher, until that is complete, and in a
 * transaction of the caller, until that has ended too. The calls of a dead instance count until its session expires. A
 * call outside a transaction returns its idle database connection before it waits.
 *
 * <p>If a deployment changes the limit, the old one applies to all instances until no such call works for a moment. If
 * there is always one, change the name together with the limit: until the deployment is over, both count separately.
 *
 * <p>It does not protect data: several calls work at the same time. And if an instance pauses for longer than its
 * session's TTL, others take its place. When it wakes up, more calls work than the limit allows.
 */
@Documented
@Reflective(MethodHints.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface ClusterConcurrencyLimit {

    /** The same as {@code name}, for {@code @ClusterConcurrencyLimit(value = "reports", limit = 3)}. */
    @AliasFor("name")
    String value() default "";

    /**
     * Name of the limit, with placeholders, beans and SpEL over the parameters as in {@link DistributedLock#name}. Its
     * lock has this name behind {@code limit.}, which counts for the rights of the instance.
     */
    @AliasFor("value")
    String name() default "";

    /** How many calls work at the same time at most, 1 to 1,000,000. */
    int limit();

    /** How long a call waits until another has ended: a duration such as {@code 5s}. Default: it does not wait. */
    String waitAtMost() default "0s";

    /** What a call does if too many work. Default: it throws {@link LockUnavailableException}. */
    Otherwise otherwise() default Otherwise.FAIL;

    /** The method to call with {@link Otherwise#FALL_BACK}: in the same class, with the same parameters. */
    String fallback() default "";
}
