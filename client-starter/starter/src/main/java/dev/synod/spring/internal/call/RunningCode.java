package dev.synod.spring.internal.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Knows whether code of a subscription is running. A cancellation only asks code to stop, and a blocking step goes on.
 * Counts what runs through {@link #run}, and the tasks that this gives to Reactor's schedulers. Needs Reactor.
 */
final class RunningCode {

    private static final ThreadLocal<@Nullable RunningCode> OF_THREAD = new ThreadLocal<>();

    static {
        Schedulers.onScheduleHook(RunningCode.class.getName(), task -> {
            var code = OF_THREAD.get();
            return code == null ? task : () -> code.run(task);
        });
    }

    /** The code of the subscription around this one, of which this is a part. */
    private final @Nullable RunningCode outer = OF_THREAD.get();

    private final AtomicInteger running = new AtomicInteger();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile boolean isAwaited;

    void run(Runnable step) {
        begin();
        try {
            runAs(this, step);
        } finally {
            end();
        }
    }

    /** Runs a step of the subscriber. Its tasks may wait for the lease, so the lease must not wait for them. */
    void runOutside(Runnable step) {
        runAs(outer, step);
    }

    private static void runAs(@Nullable RunningCode code, Runnable step) {
        var before = OF_THREAD.get();
        OF_THREAD.set(code);
        try {
            step.run();
        } finally {
            OF_THREAD.set(before);
        }
    }

    void begin() {
        running.incrementAndGet();
        if (outer != null) {
            outer.begin();
        }
    }

    void end() {
        if (running.decrementAndGet() == 0 && isAwaited) {
            stopped.complete(null);
        }
        if (outer != null) {
            outer.end();
        }
    }

    /** Completes as soon as none of the code runs. Subscribe to it after the cancellation. */
    Mono<Void> stopped() {
        return Mono.defer(() -> {
            isAwaited = true;
            return running.get() == 0 ? Mono.empty() : Mono.fromFuture(stopped, true);
        });
    }
}
