package dev.synod.spring;

import dev.synod.client.Leadership;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs a method, or a {@code SmartLifecycle} bean, only at the instance that leads an election.
 *
 * <pre>{@code
 * @LeaderOnly("inbox") @Scheduled(fixedDelay = 1_000)
 * public void poll() { ... }
 * }</pre>
 *
 * <p>At other instances a call is skipped, or does what {@link #otherwise} says. Inside a web request, a broker's
 * message or a {@link CausalListener}, it throws {@link NotLeaderException} there, and the request gets 503. On a
 * message listener itself the annotation is refused at the start, since a follower could handle none of its messages. A
 * parameter of type {@link Leadership} receives the lead.
 *
 * <p>On the class of a {@code SmartLifecycle} bean, or on its {@code start()}, the annotation starts the bean when the
 * instance begins to lead. It stops the bean when the lead is lost, and before it is handed over. A {@code start()}
 * that throws is repeated every 5 s.
 *
 * <p>An instance is a candidate from the moment the application is ready. A call while it starts, by a runner or a
 * scheduler, waits until the cluster has said who leads, at most {@code synod.client.leader-wait}. Calls before the
 * context has started, such as from {@code @PostConstruct}, are skipped. At a shutdown no more calls begin, and the
 * lead is handed over when the running ones have ended.
 *
 * <p>If the election has scheduled methods, only an instance that schedules one of them is a candidate. With
 * {@code cron}, a leader makes up the newest firing that nobody ran, if it is at most an hour late. It does not repeat
 * a run that its predecessor had begun: {@link OncePerCluster} does.
 *
 * <p>If the method also needs a run, a lock or a permit, the lead is checked again when the call has them. If it is
 * lost by then, the method does not begin, and {@code otherwise} applies. As with {@link DistributedLock}, a call fails
 * if it returns a response whose body is computed later.
 *
 * <p>The annotation rolls the call's transactions back if the lead is known to be lost. It does not protect against an
 * instance that pauses after that check, and wakes up when another one has the lead. {@link Fenced} rejects its writes.
 */
@Documented
@Reflective(MethodHints.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface LeaderOnly {

    /**
     * Name of the election. May contain placeholders and SpEL over beans, such as {@code import-#{@region.name}}, which
     * are resolved at start-up. It cannot use the parameters.
     */
    String value();

    /**
     * What a call does if this instance is not the leader. Default: it fails inside a web request or a message, and is
     * skipped elsewhere.
     */
    Otherwise otherwise() default Otherwise.AUTO;

    /** The method to call with {@link Otherwise#FALL_BACK}: in the same class, with the same parameters. */
    String fallback() default "";

    /** What happens to a running call if this instance loses the lead. Default: the call continues. */
    WhenLost whenLost() default WhenLost.FENCE_ONLY;

    /**
     * How long a call may take, such as {@code 10m}. May contain placeholders. Default: no limit.
     *
     * <p>After that time its thread is interrupted, or its publisher cancelled, and its transactions cannot commit. It
     * fails with a {@link java.util.concurrent.CancellationException}. It keeps its lead until its thread has ended.
     */
    String timeout() default "";
}
