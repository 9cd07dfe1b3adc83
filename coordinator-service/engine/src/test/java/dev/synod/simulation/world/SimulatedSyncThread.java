package dev.synod.simulation.world;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The journal's own thread. A sync takes effect at the end of its time, while the node takes turns. */
final class SimulatedSyncThread implements Executor {

    private final World world;
    private final LongSupplier duration;
    private final LongSupplier now;
    private final Consumer<Runnable> outsideTurn;
    private Optional<Long> endsAt = Optional.empty();
    private boolean wasBusy;

    /**
     * @param duration draws the nanoseconds of a sync
     * @param now the time within the current turn
     * @param outsideTurn runs work between two turns, unless the node has died
     */
    SimulatedSyncThread(World world, LongSupplier duration, LongSupplier now, Consumer<Runnable> outsideTurn) {
        this.world = world;
        this.duration = duration;
        this.now = now;
        this.outsideTurn = outsideTurn;
    }

    @Override
    public void execute(Runnable sync) {
        world.marks().reached(Mark.SYNC_IN_THREAD);
        long end = now.getAsLong() + duration.getAsLong();
        endsAt = Optional.of(end);
        wasBusy = true;
        world.queue().at(end, () -> outsideTurn.accept(sync));
    }

    /** Ends a sync. Returns for how many nanoseconds the loop has waited for it. */
    long endSync() {
        long waited = endsAt.map(end -> Math.max(0, end - now.getAsLong())).orElseGet(duration::getAsLong);
        if (endsAt.isPresent() && waited > 0) {
            world.marks().reached(Mark.SYNC_IN_THREAD_AWAITED);
        }
        endsAt = Optional.empty();
        return waited;
    }

    /** Whether a sync was running at any time since the last call. */
    boolean hasWorked() {
        boolean hasWorked = wasBusy;
        wasBusy = endsAt.isPresent();
        return hasWorked;
    }
}
