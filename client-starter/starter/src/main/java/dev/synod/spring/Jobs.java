package dev.synod.spring;

import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodException;
import java.time.Instant;

/**
 * Declares jobs in code, and runs jobs at other times than their schedules say.
 *
 * <pre>{@code
 * jobs.schedule(JobDefinition.fixedRate("billing.invoices", Duration.ofHours(1)), invoices::send);
 * jobs.runNow("billing.invoices");
 * jobs.runAgain("billing.settlement", Instant.parse("2026-03-01T02:00:00Z"));
 * jobs.once("billing.seed-v2", () -> seed());
 * }</pre>
 *
 * <p>The starter defines a bean of this type.
 */
public interface Jobs {

    /**
     * Declares a job, as {@code @Scheduled} and {@link OncePerCluster} do on a method. Call it in each instance that is
     * to run the job, at any time. It needs no {@code @EnableScheduling}. A second call with the same name replaces the
     * job. {@code CurrentLease.run()} has the firing, and {@link Fenced} methods that the work calls get its token.
     *
     * @throws IllegalArgumentException if the name, the schedule or a rule is wrong, if a method has this job, or if
     *     {@code -} is to replace a schedule: pause the job instead
     */
    void schedule(JobDefinition job, Runnable work);

    /**
     * Runs a job of this application now, in this process, as a run of its own. Its firing is the current time. Returns
     * when the run is over; if the method is {@code void} and has {@code @Async}, at once. Exceptions of the method are
     * passed on, and its {@link OncePerCluster#retries} follow in any process. With {@code @Async}, a refusal is not
     * reported.
     *
     * @param job the name of the job, as in {@link OncePerCluster#value}
     * @throws IllegalArgumentException if the application has no such job
     * @throws LockUnavailableException if another run of the job is at work and the two may not overlap, or if another
     *     annotation of the method has skipped the call
     * @throws SynodException if Synod does not answer, or if the job is paused: {@code JOB_PAUSED}
     */
    void runNow(String job);

    /**
     * Runs a firing that has failed, was skipped, abandoned or missed, as {@link #runNow} runs a new one. The run has
     * that firing's time.
     *
     * @throws IllegalArgumentException if the firing has no run, and is in the future or not in the job's schedule
     * @throws IllegalStateException if the firing has succeeded, or is so old that the cluster no longer knows
     */
    void runAgain(String job, Instant firing);

    /**
     * As {@link #runAgain}, but also if the firing has succeeded. Its work is then done a second time, also under
     * {@link Fenced}. It also takes a past time that is not in the schedule, such as a firing of an earlier one.
     */
    void forceAgain(String job, Instant firing);

    /**
     * Runs a task unless it has succeeded under this name, for example at the first start of a new release.
     *
     * <p>If another process or thread is running it, this call waits for the outcome, at most
     * {@code synod.client.once-wait}. If the task throws, or the caller's transaction does not commit, a waiting or
     * later call runs it again, in any process. If its process dies before Synod has heard of the success, that happens
     * when its session has ended. The caller's transaction fails if the run is lost when its commit begins.
     *
     * <p>The run gives {@link Fenced} its token, as with {@link OncePerCluster}. For that of a lock which the task
     * acquires in code, use {@code CurrentLease.with}.
     *
     * <p>The cluster keeps the names of about 10,000 tasks for good, and then refuses new ones. So do not use one for
     * each user or order.
     *
     * @param name a name in the namespace of the jobs
     * @return true if the task ran in this call; false if it has succeeded in another
     * @throws IllegalStateException if the task can neither run nor is known to have succeeded: the wait is over, this
     *     call is inside the task or the transaction that has its run, or an operator has deleted its job
     * @throws SynodException as {@link #runNow}, and if the cluster has no room for the name
     */
    boolean once(String name, Runnable task);
}
