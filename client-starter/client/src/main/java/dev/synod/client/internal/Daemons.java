package dev.synod.client.internal;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Creates the threads of the client and the starter: named daemons that inherit no {@link InheritableThreadLocal}. A
 * request may happen to create a thread that later runs a job, which must not work for that request's tenant or user.
 */
public final class Daemons {

    private Daemons() {}

    /**
     * A factory for a pool. Its threads get the context class loader of this call, whichever thread needs them later.
     * That of the JDK's common pool, for example, does not see an application in an executable jar.
     */
    public static ThreadFactory named(String name) {
        return named(name, Thread.currentThread().getContextClassLoader());
    }

    /** A factory whose threads have this context class loader. */
    public static ThreadFactory named(String name, @Nullable ClassLoader loader) {
        return task -> {
            var thread = new Thread(null, task, name, 0, false);
            thread.setContextClassLoader(loader);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** As {@link #named(String)}, with a number after each name. */
    public static ThreadFactory numbered(String name) {
        var loader = Thread.currentThread().getContextClassLoader();
        var number = new AtomicInteger();
        return task -> named(name + "-" + number.incrementAndGet(), loader).newThread(task);
    }

    /** Starts one thread, with the caller's context class loader. */
    public static Thread start(String name, Runnable task) {
        var thread = named(name).newThread(task);
        thread.start();
        return thread;
    }
}
