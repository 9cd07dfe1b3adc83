package dev.synod.spring;

import dev.synod.client.PartitionListener;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;
import org.springframework.core.annotation.AliasFor;

/**
 * Spreads a set of keys evenly over the instances, and runs a method once for each key that this instance owns.
 *
 * <pre>{@code
 * @Partitioned(name = "tenants", keys = {"acme", "globex"}) @Scheduled(fixedDelay = 1_000)
 * public void sync() { sync(CurrentLease.partition().key()); }
 * }</pre>
 *
 * <p>The method has no parameters and returns nothing. It is called for each key, with a transaction and a fencing
 * token for that key. If it fails or hangs for a key, the other keys still get their turn. A key moves to another
 * instance only when its running call has ended. If the application calls the method itself, the keys follow each other
 * in the caller's thread, and the call throws at the end if one has failed.
 *
 * <p>A bean that is a {@link PartitionListener} hears which keys come and go, if it has this annotation on its class or
 * on a method. All annotations with one name share the keys and their owners, and one of them must give the keys.
 *
 * <p>An instance takes keys from the moment the application is ready. The first call waits until it has its share, at
 * most {@code synod.client.leader-wait}. With a cron schedule, each key gets each firing once, also if it moves then.
 *
 * <p>The annotation rolls the call's transactions back if the key is known to be lost. It does not protect against an
 * instance that pauses after that check, and wakes up when another one has the key. {@link Fenced} rejects its writes.
 */
@Documented
@Reflective(MethodHints.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Partitioned {

    /** The same as {@link #name}. */
    @AliasFor("name")
    String value() default "";

    /** Name of the group of keys. May contain placeholders and SpEL over beans, which are resolved at start-up. */
    @AliasFor("value")
    String name() default "";

    /** Fixed keys. Each entry may have several with commas between them, or be the placeholder of a text or a list. */
    String[] keys() default {};

    /** Fixed keys that are numbers: 16 gives the keys {@code 0} to {@code 15}. */
    int count() default 0;

    /** The type of a bean that knows the keys. They may change while the application runs. */
    Class<? extends PartitionKeys> keysFrom() default PartitionKeys.class;

    /** How often the bean of {@link #keysFrom} is asked. It is also asked when another instance finds other keys. */
    String refreshEvery() default "10s";

    /** For how many keys an instance calls a scheduled method at once, not counting hung calls. Default: 1. */
    int concurrency() default 1;

    /** What happens to a running call if this instance loses its key. Default: the call continues. */
    WhenLost whenLost() default WhenLost.FENCE_ONLY;

    /**
     * How long a call may take, such as {@code 10m}. May contain placeholders. Default: no limit.
     *
     * <p>After that time its thread is interrupted, or its publisher cancelled, and its transactions cannot commit. It
     * fails with a {@link java.util.concurrent.CancellationException}. It keeps its key until its thread has ended.
     */
    String timeout() default "";
}
