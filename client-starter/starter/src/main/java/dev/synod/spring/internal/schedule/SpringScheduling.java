package dev.synod.spring.internal.schedule;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.scheduling.support.CronTrigger;

/**
 * Stands between Spring's {@code @Scheduled} and its scheduler. The runner gets the triggers of Synod's methods, and
 * so knows which of them Spring has really scheduled. All other tasks go on to the scheduler.
 */
public final class SpringScheduling implements SchedulingConfigurer, DisposableBean {

    private final Runner runner;
    private final SchedulerLookup schedulers = new SchedulerLookup();
    private volatile @Nullable ScheduledTaskRegistrar tasks;

    public SpringScheduling(Runner runner, BeanFactory beans) {
        this.runner = runner;
        schedulers.setBeanFactory(beans);
    }

    /** Must come after each configurer that sets a scheduler. The auto-configuration's beans are defined last. */
    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        var scheduler = registrar.getScheduler();
        if (scheduler == null || scheduler instanceof Interceptor || !runner.isNeeded()) {
            return;
        }
        tasks = registrar;
        var usual = scheduler instanceof TaskSchedulerRouter ? schedulers.find() : scheduler;
        runner.use(CallThreads.inPlaceOf(usual), registrar::getObservationRegistry);
        registrar.setTaskScheduler(new Interceptor(scheduler));
    }

    /** Stops the start if another configurer has set a scheduler afterwards. */
    public void requireInPlace() {
        var registrar = tasks;
        if (registrar != null && !(registrar.getScheduler() instanceof Interceptor)) {
            throw new IllegalStateException("A SchedulingConfigurer has replaced the scheduler after Synod's, so Synod"
                    + " cannot run its scheduled methods. Give that configurer an @Order, such as @Order(0).");
        }
    }

    @Override
    public void destroy() {
        schedulers.destroy();
    }

    private static final class SchedulerLookup extends TaskSchedulerRouter {

        TaskScheduler find() {
            return determineDefaultScheduler();
        }

        TaskScheduler find(Runnable task) {
            return determineTargetScheduler(task);
        }
    }

    private final class Interceptor implements TaskScheduler {

        private final TaskScheduler scheduler;
        private final AtomicBoolean hasThread = new AtomicBoolean();

        Interceptor(TaskScheduler scheduler) {
            this.scheduler = scheduler;
        }

        @Override
        public Clock getClock() {
            return scheduler.getClock();
        }

        @Override
        public @Nullable ScheduledFuture<?> schedule(Runnable task, org.springframework.scheduling.Trigger trigger) {
            var taken = trigger instanceof CronTrigger ? take(task, new Trigger.Cron()) : null;
            return taken != null ? taken : scheduler.schedule(task, trigger);
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, Instant at) {
            var taken = take(task, new Trigger.Once(until(at)));
            return taken != null ? taken : scheduler.schedule(task, at);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration rate) {
            var taken = take(task, new Trigger.FixedRate(until(start), rate));
            return taken != null ? taken : scheduler.scheduleAtFixedRate(task, start, rate);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration rate) {
            var taken = take(task, new Trigger.FixedRate(Duration.ZERO, rate));
            return taken != null ? taken : scheduler.scheduleAtFixedRate(task, rate);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
            var taken = take(task, new Trigger.FixedDelay(until(start), delay));
            return taken != null ? taken : scheduler.scheduleWithFixedDelay(task, start, delay);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
            var taken = take(task, new Trigger.FixedDelay(Duration.ZERO, delay));
            return taken != null ? taken : scheduler.scheduleWithFixedDelay(task, delay);
        }

        private Duration until(Instant time) {
            var left = Duration.between(getClock().instant(), time);
            return left.isNegative() ? Duration.ZERO : left;
        }

        /** Returns null if the task is not Synod's. */
        private @Nullable ScheduledFuture<?> take(Runnable task, Trigger trigger) {
            var found = SpringTask.of(task, trigger, this::named);
            if (found.isPresent() && !hasThread.getAndSet(true)) {
                // The scheduler's thread keeps an application without a web server running.
                var unused = scheduler.schedule(() -> {}, getClock().instant());
            }
            found.ifPresent(runner::schedule);
            return found.orElse(null);
        }

        /** Spring follows the attribute {@code scheduler} unless a configurer has set one for all. */
        private Optional<CallThreads> named(SchedulingAwareRunnable task) {
            var name = runner.texts().constant(Objects.toString(task.getQualifier(), ""));
            return scheduler instanceof TaskSchedulerRouter && !name.isEmpty()
                    ? Optional.of(CallThreads.on(schedulers.find(task)))
                    : Optional.empty();
        }
    }
}
