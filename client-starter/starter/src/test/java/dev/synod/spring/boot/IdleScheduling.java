package dev.synod.spring.boot;

import static org.mockito.Mockito.mock;

import dev.synod.client.internal.Daemons;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Lets Spring schedule the methods, but makes no call: the test makes them. */
@EnableScheduling
class IdleScheduling {

    @Bean
    TaskScheduler taskScheduler() {
        return mock(TaskScheduler.class, call ->
                call.getMethod().getName().equals("getClock") ? Clock.systemUTC() : null);
    }

    /** Makes a call as a start-up event would: one of the test's own thread would run the job by hand. */
    static void plainCall(Runnable call) {
        CompletableFuture.runAsync(call, task -> Daemons.start("plain-call", task)).join();
    }
}
