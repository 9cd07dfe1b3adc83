package dev.synod.spring;

import dev.synod.client.Leadership;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs the method only if this process leads an election. The process is a candidate from the moment the application is
 * ready until it shuts down. A parameter of type {@link Leadership} receives the lead.
 *
 * <p>If the method is called while the application starts, by a runner, a scheduler or a listener of
 * {@code ApplicationReadyEvent}, the process becomes a candidate at once, and the call waits until the cluster has said
 * who leads, at most {@code synod.client.leader-wait}. So of several processes that start, one does the work. Calls
 * before the context has started, such as in {@code @PostConstruct}, are skipped.
 *
 * <p>On shutdown, the process waits for running calls, at most {@code synod.client.drain-timeout}, and then hands the
 * lead over. Calls that are still running lose the lead first, and {@code whenLost} says what happens to them. The
 * hand-over is a release, so actions of {@code Leadership.onLost} do not run.
 *
 * <p>If the method also needs a run, a lock or a permit, the lead is checked again when the call has them. If it is
 * lost by then, the method does not begin, and {@code otherwise} applies. The run is recorded as skipped, and nobody
 * repeats it. But the call fails if {@code whenLost} has ended its wait, or if the run is lost too.
 *
 * <p>As with {@link DistributedLock}, a call fails if it returns a response whose body is computed later.
 *
 * <p>It does not protect what the method writes. Leadership is checked when the method is called; a process that pauses
 * during the call may wake up when another one already leads. {@link Fenced} rejects its late writes.
 */
@Documented
@Reflective(MethodHints.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface LeaderOnly {

    /**
     * Name of the election. May contain placeholders and SpEL over beans, such as {@code import-#{@region.name}}, which
     * are resolved at start-up. It cannot use the parameters.
     */
    String value();

    /** What a call does if this process is not the leader. Default: nothing, the call is skipped. */
    Otherwise otherwise() default Otherwise.SKIP;

    /** The method to call with {@link Otherwise#FALL_BACK}: in the same class, with the same parameters. */
    String fallback() default "";

    /** What happens to a running call if this process loses the lead. Default: the call continues. */
    WhenLost whenLost() default WhenLost.FENCE_ONLY;
}
