package dev.synod.spring.internal.call;

import dev.synod.client.internal.Daemons;
import java.util.concurrent.ThreadFactory;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.core.task.support.ExecutorServiceAdapter;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The threads in which subscriptions wait for Synod. Reactor's shared ones are only ten for each core, and the
 * application may need them all. Loaded only if Reactor is on the class path.
 */
public final class ReactorThreads {

    /** How many platform threads wait or release at once. Further subscriptions wait for a thread first. */
    private static final int MOST = Math.max(1_000, Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE);

    private static final int IDLE_SECONDS = 60;

    /** From this Java on, a virtual thread that waits in a monitor blocks no other (JEP 491). */
    private static final int WITHOUT_PINNING = 24;

    /** For subscriptions that wait for a lease. */
    static final Scheduler WAITING = create("synod-waits");

    /** If waiters took all threads, the holder could not release the lock for them. */
    static final Scheduler RELEASING = create("synod-releases");

    /** Few, because the time limit of an event begins when it has a thread. Otherwise a burst would lose events. */
    public static final Scheduler PUBLISHING =
            platformThreads("synod-publishes", Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE);

    private ReactorThreads() {}

    private static Scheduler create(String name) {
        return Runtime.version().feature() >= WITHOUT_PINNING ? virtualThreads(name) : platformThreads(name, MOST);
    }

    /** Each has one task, so it takes what it inherits to no other subscription. */
    private static Scheduler virtualThreads(String name) {
        var threads = new VirtualThreadTaskExecutor(name + "-");
        return Schedulers.fromExecutorService(new ExecutorServiceAdapter(threads), name);
    }

    /** Uses Reactor's default factory, since a test with virtual time replaces the current one. */
    private static Scheduler platformThreads(String name, int most) {
        // These pools outlive an application that DevTools restarts, so they must not keep its class loader.
        ThreadFactory threads = task -> Daemons.named(name).newThread(task);
        var scheduler = new Schedulers.Factory() {}.newBoundedElastic(
                most, Schedulers.DEFAULT_BOUNDED_ELASTIC_QUEUESIZE, threads, IDLE_SECONDS);
        scheduler.init();
        return scheduler;
    }
}
