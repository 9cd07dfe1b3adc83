package dev.synod.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** An application that chooses the scheduler of its methods, as the Javadoc of {@link EnableScheduling} shows. */
@SynodTest
@SpringBootTest(classes = OwnSchedulerTest.Application.class)
@Timeout(60)
class OwnSchedulerTest {

    @Test
    void itsScheduledMethodsRunInTheTestsTime(SynodControl synod, @Autowired Application application) {
        synod.advance(Duration.ofMinutes(5));

        assertThat(application.sweeps).hasValue(1);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableScheduling
    static class Application {

        private final AtomicInteger sweeps = new AtomicInteger();

        @Bean
        ThreadPoolTaskScheduler pool() {
            return new ThreadPoolTaskScheduler();
        }

        @Bean
        SchedulingConfigurer scheduling(ThreadPoolTaskScheduler pool) {
            return registrar -> registrar.setScheduler(pool);
        }

        @Scheduled(initialDelayString = "5m")
        void sweep() {
            sweeps.incrementAndGet();
        }
    }
}
