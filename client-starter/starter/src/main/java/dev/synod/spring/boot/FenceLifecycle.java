package dev.synod.spring.boot;

import dev.synod.client.SynodClient;
import dev.synod.client.SynodSession;
import dev.synod.client.internal.Timers;
import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.fence.GuardRowSweeper;
import dev.synod.spring.internal.call.PhasedLifecycle;
import dev.synod.spring.internal.wiring.ClientExecutors;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;

/** Lets old guard rows be removed while the application runs. */
final class FenceLifecycle extends PhasedLifecycle {

    private final BeanFactory beans;
    private final SynodFenceProperties settings;
    private volatile Optional<GuardRowSweeper> sweeper = Optional.empty();

    FenceLifecycle(BeanFactory beans, SynodFenceProperties settings) {
        super(SessionLifecycle.PHASE + 1);
        this.beans = beans;
        this.settings = settings;
    }

    @Override
    protected void begin() {
        var ports = new GuardRowSweeper.Ports(
                beans.getBean(SynodClient.class),
                beans.getBean(SynodSession.class),
                beans.getBean(Timers.class),
                beans.getBean(ClientExecutors.class).executor());
        sweeper = Optional.of(new GuardRowSweeper(beans.getBeanProvider(FenceGuard.class).stream().toList(), ports));
        // The tokens of requests may be another cluster's, so that only their rows can tell whether they are stale.
        if (!settings.filter()) {
            sweeper.get().start();
        }
    }

    @Override
    protected void end() {
        sweeper.ifPresent(GuardRowSweeper::close);
    }
}
