package dev.synod.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a scheduled method once in the whole cluster for each firing time.
 *
 * <pre>{@code
 * @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
 * @OncePerCluster("billing.settlement")
 * @Transactional
 * @Fenced
 * public void settle() {
 *     ledger.settle(CurrentLease.run().firing());
 * }
 * }</pre>
 *
 * <p>The method may have several {@code @Scheduled}; firings at the same time have one run. With {@code cron}, the
 * firings follow from the expression and its zone. With {@code fixedRate}, they are the multiples of the rate since
 * 1970, whatever the initial delay. {@code fixedDelay} has no such times, so the application does not start with it.
 *
 * <p>If the instance dies during a run, another instance repeats it. A run that throws has failed, and is repeated as
 * {@link #retries} says. If Synod was away at some firings, the newest of them runs when it is back. Firings at which
 * no instance was running are made up as {@link #catchUp} says. Each run has the time of its own firing.
 *
 * <p>If this method itself is {@code @Transactional}, and its database has the table {@code synod_firing}, a firing
 * commits once. Its transaction also writes a row there. A repeated run finds that row, and succeeds without calling
 * the method. Without {@link Fenced}, it first waits for the transaction of an earlier attempt.
 *
 * <p>It does not protect other work from being done twice, such as sending a mail, or the transactions of other beans
 * that the method calls: a repeated run begins at the beginning.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface OncePerCluster {

    /**
     * Name of the job, unique in the cluster. May contain placeholders and SpEL over beans. Default:
     * {@code package.Class.method}, followed by {@code .bean} if the bean's name is not that of its class.
     *
     * <p>Several beans of one class have several jobs. If they have the same name, the application does not start.
     * If the default is not a valid name, its end is replaced by a digest. Name the job of an internal Kotlin function,
     * whose default depends on its module.
     */
    String value() default "";

    /** How many times a firing is started in all if the instances that run it die, 1 to 1,000. Default: 3. */
    int maxAttempts() default 3;

    /**
     * Whether a run may begin while another run of the job is still at work, here or in another instance. Default: no;
     * the firing is left out then, as in a single instance.
     *
     * <p>If an instance dies, no run begins until its session has ended. Under {@link Fenced}, a newer run keeps older
     * ones with the same guard row from committing.
     */
    boolean overlap() default false;

    /**
     * Which firings are made up if they have no run, for example because no instance was running: {@code recent},
     * {@code last}, {@code none}, or a duration. May contain placeholders. Default: recent.
     *
     * <ul>
     *   <li>{@code recent}: the newest firing, if it is at most an hour late and was not left out beside another run.
     *   <li>{@code last}: the newest firing.
     *   <li>A duration from 1s to 366d, such as {@code 3d}: all firings of that time. They run one after the other,
     *       oldest first, and new firings wait for their turn.
     *   <li>{@code none}.
     * </ul>
     *
     * <p>Firings are never made up if the job was paused or turned off then, or the cluster did not know its schedule.
     */
    String catchUp() default "recent";

    /**
     * How many times a run that has thrown is repeated, 0 to 100, by any instance. Later firings do not wait for a
     * retry. Default: 0.
     */
    int retries() default 0;

    /**
     * The pause before the first retry, from 1ms to 24h. It doubles with each further one, until it is an hour. May
     * contain placeholders. Default: 10s.
     */
    String retryPause() default "10s";

    /**
     * How long a call may take, such as {@code 10m}. May contain placeholders. Default: no limit.
     *
     * <p>After that time its thread is interrupted, or its publisher cancelled, and its transactions cannot commit. It
     * fails with a {@link java.util.concurrent.CancellationException}. It keeps its run until its thread has ended.
     */
    String timeout() default "";
}
