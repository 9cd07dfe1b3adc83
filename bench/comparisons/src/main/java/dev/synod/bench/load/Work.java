package dev.synod.bench.load;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What a contender does, ready to be called.
 *
 * @param updates a sum to which each call adds 1, by a read and a later write
 * @param awaitRest waits for what the calls have left to other threads. A turn lasts until it returns
 */
public record Work(Call call, Optional<LongSupplier> updates, Runnable awaitRest) {

    /** One call. Threads are numbered from 0. */
    public interface Call {
        void run(int thread, int key) throws Exception;
    }

    public static Work of(Call call) {
        return new Work(call, Optional.empty(), () -> {});
    }

    public static Work updating(LongSupplier updates, Call call) {
        return new Work(call, Optional.of(updates), () -> {});
    }
}
