package dev.synod.node.snapshot;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs long work on a background thread, and brings its result back to the node's loop. */
record BackgroundWork(Executor background, Consumer<Runnable> loop) {

    /** Runs {@code work} in the background, then {@code then} on the loop. An exception ends the node. */
    <T> void run(Supplier<T> work, Consumer<T> then) {
        background.execute(() -> {
            try {
                var result = work.get();
                loop.accept(() -> then.accept(result));
            } catch (RuntimeException | Error failed) {
                loop.accept(() -> {
                    throw failed;
                });
            }
        });
    }
}
