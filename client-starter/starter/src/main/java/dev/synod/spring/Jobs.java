package dev.synod.spring;

import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodException;

/** Runs jobs at other times than their schedules say. The starter defines a bean of this type. */
public interface Jobs {

    /**
     * Runs a job of this application now, in this process, as a run of its own. Its firing is the current time. Returns
     * when the run is over; if the method is {@code void} and has {@code @Async}, at once. Exceptions of the method are
     * passed on. With {@code @Async}, a refusal is not reported.
     *
     * @param job the name of the job, as in {@link OncePerCluster#value}
     * @throws IllegalArgumentException if the application has no such job
     * @throws LockUnavailableException if another run of the job is at work and the two may not overlap, or if another
     *     annotation of the method has skipped the call
     * @throws SynodException if Synod does not answer, or if the job is paused: {@code JOB_PAUSED}
     */
    void runNow(String job);

    /**
     * Runs a task if no process has ever done so under this name, for example at the first start of a new release.
     * Other processes do not wait for it. If the task throws, or if its process dies, the next call after the end of
     * that process runs it again. That also holds if the caller's transaction does not commit, or if the session
     * ends before Synod has heard of the success. That transaction fails if the run is lost when its commit begins.
     *
     * <p>The run gives {@link Fenced} its token, as with {@link OncePerCluster}. For that of a lock which the task
     * acquires in code, use {@code CurrentLease.with}.
     *
     * <p>Use few names, never one for each user or order. The cluster remembers about 100,000 former jobs, and once it
     * has forgotten one, it runs no new task any more. A task whose job was deleted does not run again either, even if
     * it has never succeeded.
     *
     * @param name a name in the namespace of the jobs
     * @return whether the task ran in this call. False does not mean that the task is done: it may still be running, or
     *     it may have thrown in a process that is still alive, also in this one
     * @throws SynodException as {@link #runNow}
     */
    boolean once(String name, Runnable task);
}
