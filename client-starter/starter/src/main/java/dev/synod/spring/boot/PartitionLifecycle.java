package dev.synod.spring.boot;

import dev.synod.api.DurationText;
import dev.synod.client.Partitions;
import dev.synod.client.internal.Timers;
import dev.synod.spring.internal.call.Polling;
import dev.synod.spring.internal.partition.PartitionRegistry;
import dev.synod.spring.internal.wiring.ClientExecutors;
import dev.synod.spring.internal.wiring.ElectionUser;
import dev.synod.spring.internal.wiring.ReadyLifecycle;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Lets this process take keys when the application is ready, and hands them on at a shutdown. The hand-over begins
 * before that of the leads and goes on beside it. Only the session waits for its end.
 */
final class PartitionLifecycle extends ReadyLifecycle implements SmartInitializingSingleton, ElectionUser, SessionWork {

    private final PartitionRegistry registry;
    private final SynodProperties settings;
    private final ConfigurableApplicationContext context;

    PartitionLifecycle(PartitionRegistry registry, SynodProperties settings, ConfigurableApplicationContext context) {
        super(LeadershipLifecycle.PHASE + 1);
        this.registry = registry;
        this.settings = settings;
        this.context = context;
    }

    @Override
    public void afterSingletonsInstantiated() {
        registry.addListeners(context.getBeanFactory());
    }

    @Override
    public List<String> elections() {
        return registry.elections();
    }

    @Override
    protected void prepare() {
        registry.start(new PartitionRegistry.Ports(
                context.getBeanProvider(Partitions.class)::getObject,
                context,
                context.getBean(Timers.class),
                context.getBean(ClientExecutors.class).executor(),
                settings.naming(context.getEnvironment()).prefix(),
                settings.leaderWait()));
    }

    @Override
    protected void join() {
        registry.join();
    }

    @Override
    protected void leave() {
        registry.leave();
    }

    @Override
    public boolean awaitEnd(Duration patience) {
        if (Polling.until(() -> registry.unfinished().isEmpty(), patience)) {
            return true;
        }
        LoggerFactory.getLogger(PartitionLifecycle.class)
                .warn("work on keys of {} is still running after {}; each key is handed on when its work ends",
                        registry.unfinished(), DurationText.format(patience));
        registry.interrupt();
        return false;
    }
}
