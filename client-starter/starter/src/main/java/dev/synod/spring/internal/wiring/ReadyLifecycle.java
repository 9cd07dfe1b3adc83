package dev.synod.spring.internal.wiring;

import dev.synod.spring.internal.call.PhasedLifecycle;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/** Takes part in the cluster's work while the context runs, but not before the application is ready. */
public abstract class ReadyLifecycle extends PhasedLifecycle implements ApplicationListener<ApplicationReadyEvent> {

    private boolean isReady;

    protected ReadyLifecycle(int phase) {
        super(phase);
    }

    /** Called at each start of the context, before {@link #join}. */
    protected abstract void prepare();

    /** Called when the context runs and the application is ready. It is called again for each child context. */
    protected abstract void join();

    /** Called at each stop of the context, also if it has not joined. */
    protected abstract void leave();

    /** At the first start, the ready event follows. After a restart of the context there is none. */
    @Override
    protected final synchronized void begin() {
        prepare();
        if (isReady) {
            join();
        }
    }

    @Override
    public final synchronized void onApplicationEvent(ApplicationReadyEvent ready) {
        isReady = true;
        if (isRunning()) {
            join();
        }
    }

    @Override
    protected final synchronized void end() {
        leave();
    }
}
