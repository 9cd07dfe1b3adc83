package dev.synod.spring.internal.wiring;

import dev.synod.client.internal.DaemonExecutor;
import dev.synod.client.internal.Daemons;
import dev.synod.client.internal.Timers;
import java.util.concurrent.Executor;

/** The threads that send requests. Not an {@code Executor} bean, which would replace Spring Boot's own. */
public final class ClientExecutors implements AutoCloseable {

    private final Executor executor;
    private final Executor newThreads;
    private final Runnable end;
    private volatile Executor closing = Runnable::run;

    private ClientExecutors(Executor executor, Executor newThreads, Runnable end) {
        this.executor = executor;
        this.newThreads = newThreads;
        this.end = end;
    }

    /** Daemon threads, one for each concurrent request. */
    public static ClientExecutors daemons(Timers timers) {
        var executor = new DaemonExecutor(timers);
        var calls = Daemons.numbered("synod-call");
        return new ClientExecutors(executor, task -> calls.newThread(task).start(), executor::close);
    }

    /** Uses another executor and does not close it. Requests block, so it needs a thread for each. */
    public static ClientExecutors of(Executor executor) {
        return new ClientExecutors(executor, executor, () -> {});
    }

    public Executor executor() {
        return executor;
    }

    /** For the calls of scheduled methods, which must find nothing that an earlier task has left in its thread. */
    public Executor newThreads() {
        return newThreads;
    }

    /** Lets {@code later} decide when a {@link #close} takes effect. */
    public void closeBy(Executor later) {
        closing = later;
    }

    @Override
    public void close() {
        closing.execute(end);
    }
}
