package dev.synod.spring.boot;

import dev.synod.spring.internal.call.PhasedLifecycle;
import dev.synod.spring.internal.schedule.Runner;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Lets a shutdown treat the runner's calls as tasks of Spring's scheduler. It waits for them in the scheduler's phase,
 * at most {@code spring.lifecycle.timeout-per-shutdown-phase}. Then it ends them, before any bean is destroyed.
 */
final class RunnerShutdown extends PhasedLifecycle {

    private final Runner runner;
    private final ConfigurableApplicationContext context;

    RunnerShutdown(Runner runner, ConfigurableApplicationContext context) {
        super(ExecutorConfigurationSupport.DEFAULT_PHASE);
        this.runner = runner;
        this.context = context;
    }

    @Override
    protected void end() {
        var patience = Binder.get(context.getEnvironment())
                .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                .orElse(Duration.ofSeconds(30));
        runner.awaitCalls(patience);
        if (context.isClosed()) {
            runner.endCalls();
        }
    }
}
