package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Events;
import dev.synod.client.SynodSession;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.DistributedLock;
import dev.synod.spring.boot.PhasedLifecycle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Spring lets running tasks finish at a shutdown. Can they still get locks and publish events? */
@Timeout(120)
class ShutdownTest {

    private final ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
            .sources(Till.class)
            .web(WebApplicationType.NONE)
            .properties("synod.client.mode=embedded", "spring.datasource.generate-unique-name=true")
            .properties("synod.client.drain-timeout=10ms")
            .run();

    private final Till till = application.getBean(Till.class);
    private final Tasks tasks = application.getBean(Tasks.class);
    private final SynodSession session = application.getBean(SynodSession.class);

    @Test
    void aTaskCanWhileItsExecutorStops() {
        sellsAt(tasks.stops);
    }

    /** As with {@code spring.task.execution.shutdown.await-termination}. */
    @Test
    void aTaskCanWhileItsExecutorIsDestroyed() {
        sellsAt(tasks.isDestroyed);
    }

    private void sellsAt(CompletableFuture<String> moment) {
        var events = application.getBean(Events.class);
        var published = moment.thenApply(till::sell).thenApply(sold -> events.after("sales", 0, Duration.ZERO));

        application.close();

        assertThat(published.join()).hasSize(1);
        assertThat(session.state()).isEqualTo(SynodSession.State.CLOSED);
    }

    @Test
    void aCallThatOutlastsTheDrainLosesItsLockBeforeSpringWaitsForIt() {
        var unused = till.count();
        var state = tasks.stops.thenApply(now -> session.state());

        application.close();

        assertThat(state).isCompletedWithValue(SynodSession.State.CLOSED);
    }

    static class Till {

        @DistributedLock(name = "till")
        @CausalEvent(topic = "sales")
        public String sell(String article) {
            return article;
        }

        @DistributedLock(name = "till")
        public CompletableFuture<String> count() {
            return new CompletableFuture<>();
        }
    }

    /** Tells of the two moments at which an executor waits for its tasks. */
    @SuppressWarnings("serial")
    static final class Tasks extends ThreadPoolTaskExecutor {

        final CompletableFuture<String> stops = new CompletableFuture<>();
        final CompletableFuture<String> isDestroyed = new CompletableFuture<>();

        @Override
        public void destroy() {
            isDestroyed.complete("apple");
            super.destroy();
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
            return new PhasedLifecycle(tasks.getPhase()) {
                @Override
                protected void end() {
                    tasks.stops.complete("apple");
                }
            };
        }
    }
}
