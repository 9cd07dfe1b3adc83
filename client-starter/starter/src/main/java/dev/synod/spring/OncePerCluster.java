package dev.synod.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a scheduled method once in the whole cluster for each firing time. If the process dies during the run, another
 * process repeats it. A run that throws has failed and is not repeated. Scheduled methods have no parameters; during
 * the run, {@code CurrentLease.run()} returns it.
 *
 * <p>All processes must know the firing times. With {@code cron}, they follow from the expression and its zone; with
 * {@code fixedRate}, they are the multiples of the rate since 1970, whatever the initial delay. {@code fixedDelay} has
 * no such times, so the application does not start with it.
 *
 * <p>It does not protect against work that is done twice: if a process dies, pauses or loses its session in the middle
 * of a run, the run begins again, perhaps in the same process. {@link Fenced} rejects late writes of the first attempt.
 * And if no process works at a firing time, nobody makes up for that firing. Only a scheduler that was busy makes
 * up for late calls with {@code fixedRate}, for up to a minute or two periods.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface OncePerCluster {

    /**
     * Name of the job, unique in the cluster. May contain placeholders and SpEL over beans. Default:
     * {@code package.Class.method}, followed by {@code .bean} if the bean's name is not that of its class. So several
     * beans of one class have several jobs. If they have the same name, the application does not start.
     * If the default is not a valid name, its end is replaced by a digest. Name the job of an internal Kotlin function,
     * whose default depends on its module.
     */
    String value() default "";

    /** How many times a firing is started in all if the processes that run it die, 1 to 1,000. Default: 3. */
    int maxAttempts() default 3;

    /**
     * Whether a run may begin while another run of the job is still at work, here or in another process. Default: no;
     * the firing is left out then, as in a single process. If a process dies, no run begins until its session has
     * ended. Under {@link Fenced}, a newer run keeps older ones with the same guard row from committing.
     */
    boolean overlap() default false;
}
