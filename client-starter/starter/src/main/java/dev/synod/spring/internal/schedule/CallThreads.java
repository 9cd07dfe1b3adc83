package dev.synod.spring.internal.schedule;

import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.TaskUtils;
import org.springframework.util.ErrorHandler;

/**
 * Where the calls of one method run, and who hears of their failures.
 *
 * <p>Spring's pool often has one thread. So its calls get threads of the starter, with the pool's decorator and error
 * handler. Any other scheduler makes the calls itself: the method names it, or nobody knows what it does to them.
 *
 * @param executor is called in a new thread, and may block. It runs the task there or hands it to the scheduler, and
 *     passes its exception to an error handler
 * @param pool the pool of Spring in whose place the calls run, and whose rules for a shutdown they follow
 */
record CallThreads(Executor executor, Optional<ThreadPoolTaskScheduler> pool) {

    /** For an application that does not use Spring's scheduling. */
    static final CallThreads PLAIN = new CallThreads(task -> handled(task, null).run(), Optional.empty());

    /** For a method that names its scheduler. */
    static CallThreads on(TaskScheduler scheduler) {
        return new CallThreads(
                task -> {
                    var unused = scheduler.schedule(task, scheduler.getClock().instant());
                },
                Optional.empty());
    }

    /** For the other methods. */
    static CallThreads inPlaceOf(TaskScheduler scheduler) {
        if (scheduler instanceof SimpleAsyncTaskScheduler threadForEach) {
            return new CallThreads(
                    task -> {
                        var unused = threadForEach.submit(task);
                    },
                    Optional.empty());
        }
        boolean isPool = scheduler.getClass() == ThreadPoolTaskScheduler.class;
        if (!isPool && !isPoolOfJdk(scheduler)) {
            return on(scheduler);
        }
        var decorator = field(scheduler, "taskDecorator", TaskDecorator.class).orElse(task -> task);
        var errors = field(scheduler, "errorHandler", ErrorHandler.class).orElse(null);
        return new CallThreads(
                task -> decorator.decorate(handled(task, errors)).run(),
                isPool ? Optional.of((ThreadPoolTaskScheduler) scheduler) : Optional.empty());
    }

    private static boolean isPoolOfJdk(TaskScheduler scheduler) {
        return scheduler.getClass() == ConcurrentTaskScheduler.class
                && field(scheduler, "scheduledExecutor", Object.class)
                        .filter(pool -> pool.getClass().getName().startsWith("java."))
                        .isPresent();
    }

    private static Runnable handled(Runnable task, @Nullable ErrorHandler errors) {
        return TaskUtils.decorateTaskWithErrorHandler(task, errors, true);
    }

    /** Spring's schedulers and tasks have no getters for what they are given. */
    static <T> Optional<T> field(Object owner, String name, Class<T> type) {
        return Optional.ofNullable(new DirectFieldAccessor(owner).getPropertyValue(name)).map(type::cast);
    }
}
