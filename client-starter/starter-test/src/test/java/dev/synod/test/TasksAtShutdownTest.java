package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Events;
import dev.synod.client.Locks;
import dev.synod.client.SynodSession;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.WhenLost;
import dev.synod.spring.internal.call.PhasedLifecycle;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Spring lets running tasks finish at a shutdown. Can they still get locks and publish events? */
@Timeout(120)
class TasksAtShutdownTest {

    private static ConfigurableApplicationContext start(String drainTimeout) {
        return new SpringApplicationBuilder(Application.class, Till.class)
                .web(WebApplicationType.NONE)
                .properties("synod.client.mode=embedded", "spring.datasource.generate-unique-name=true")
                .properties("synod.client.drain-timeout=" + drainTimeout)
                .run();
    }

    /** The task goes on when the session is closed, or when the shutdown waits for it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskCanStillSell(boolean awaitsTermination) {
        var application = start("1m");
        var tasks = application.getBean(Tasks.class);
        tasks.setWaitForTasksToCompleteOnShutdown(awaitsTermination);
        var session = application.getBean(SynodSession.class);
        session.onChange(state -> tasks.isAwaited.complete("pear"));
        var till = application.getBean(Till.class);
        var events = application.getBean(Events.class);
        var published = tasks.begin(() -> {
            till.sell((awaitsTermination ? tasks.isAwaited : tasks.stops).join());
            return events.after("sales", 0, Duration.ZERO);
        });

        application.close();

        assertThat(published.join()).hasSize(1);
        assertThat(session.state()).isEqualTo(SynodSession.State.CLOSED);
    }

    /** An executor that awaits its termination waits only when it is destroyed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskThatOutlastsTheDrainKeepsItsLockAndCanStillSell(boolean awaitsTermination) {
        var application = start("10ms");
        var tasks = application.getBean(Tasks.class);
        tasks.setWaitForTasksToCompleteOnShutdown(awaitsTermination);
        tasks.setAwaitTerminationSeconds(20);
        var till = application.getBean(Till.class);
        var locks = application.getBean(Locks.class);
        var isLocked = new CompletableFuture<Boolean>();
        var task = tasks.begin(() -> {
            try (var door = locks.acquire("door", Duration.ZERO)) {
                isLocked.complete(true);
                till.sell((awaitsTermination ? tasks.isDestroyed : tasks.stops).join());
                return door.isValid();
            }
        });
        isLocked.join();

        application.close();

        assertThat(task).isCompletedWithValue(true);
    }

    /** Spring would wait for 30 s, and then Kubernetes kills the process. */
    @Test
    void aCallThatAsksForItIsInterruptedAfterTheDrainTimeout() {
        var application = start("10ms");
        var till = application.getBean(Till.class);
        var isLocked = new CompletableFuture<Boolean>();
        var task = application.getBean(Tasks.class).begin(() -> till.guard(isLocked));
        isLocked.join();

        application.close();

        assertThat(task).failsWithin(Duration.ZERO).withThrowableThat().withCauseInstanceOf(InterruptedException.class);
    }

    static class Till {

        @DistributedLock(name = "till")
        @CausalEvent(topic = "sales")
        public String sell(String article) {
            return article;
        }

        @DistributedLock(name = "door", whenLost = WhenLost.INTERRUPT)
        public String guard(CompletableFuture<Boolean> isLocked) throws Exception {
            isLocked.complete(true);
            return new CompletableFuture<String>().get(20, TimeUnit.SECONDS);
        }
    }

    /** Tells of the moments at which a shutdown waits for its tasks. */
    @SuppressWarnings("serial")
    static final class Tasks extends ThreadPoolTaskExecutor {

        final CompletableFuture<String> stops = new CompletableFuture<>();
        final CompletableFuture<String> isAwaited = new CompletableFuture<>();
        final CompletableFuture<String> isDestroyed = new CompletableFuture<>();

        <T> CompletableFuture<T> begin(Callable<T> task) {
            var begun = new CompletableFuture<Boolean>();
            var result = submitCompletable(() -> {
                begun.complete(true);
                return task.call();
            });
            begun.join();
            return result;
        }

        @Override
        public void destroy() {
            isDestroyed.complete("apple");
            super.destroy();
        }

        @Override
        public int getActiveCount() {
            isAwaited.complete("apple");
            return super.getActiveCount();
        }
    }

    @EnableAutoConfiguration
    static class Application {

        @Bean
        Tasks tasks() {
            return new Tasks();
        }

        @Bean
        SmartLifecycle phaseOfTasks(Tasks tasks) {
            return new PhasedLifecycle(tasks.getPhase() + 1) {
                @Override
                protected void end() {
                    tasks.stops.complete("apple");
                }
            };
        }
    }
}
