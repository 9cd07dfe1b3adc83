package dev.synod.spring.internal.call;

import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.context.SmartLifecycle;

/** Begins and ends together with the application context, in a phase. Higher phases begin later and end earlier. */
public abstract class PhasedLifecycle implements SmartLifecycle {

    private final int phase;
    private final AtomicBoolean running = new AtomicBoolean();

    protected PhasedLifecycle(int phase) {
        this.phase = phase;
    }

    protected void begin() {}

    protected abstract void end();

    @Override
    public final void start() {
        if (running.compareAndSet(false, true)) {
            begin();
        }
    }

    @Override
    public final void stop() {
        if (running.compareAndSet(true, false)) {
            end();
        }
    }

    @Override
    public final boolean isRunning() {
        return running.get();
    }

    @Override
    public final int getPhase() {
        return phase;
    }
}
