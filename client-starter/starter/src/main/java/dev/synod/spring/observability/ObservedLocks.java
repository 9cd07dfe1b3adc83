package dev.synod.spring.observability;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions;
import dev.synod.client.Locks;
import dev.synod.client.TimedHold;
import io.micrometer.common.KeyValue;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Observes how locks are acquired and held. */
final class ObservedLocks implements Locks {

    private final Locks locks;
    private final Observations observations;
    private final String written;

    ObservedLocks(Locks locks, Observations observations) {
        this(locks, observations, KeyValue.NONE_VALUE);
    }

    private ObservedLocks(Locks locks, Observations observations, String written) {
        this.locks = locks;
        this.observations = observations;
        this.written = written;
    }

    @Override
    public Locks writtenAs(String template) {
        return new ObservedLocks(locks, observations, template);
    }

    @Override
    public Optional<HeldLock> tryAcquire(String lock, Duration wait) {
        return take(lock, () -> locks.tryAcquire(lock, wait));
    }

    @Override
    public Optional<HeldLock> tryAcquire(String lock, LockOptions options, Duration wait) {
        return take(lock, () -> locks.tryAcquire(lock, options, wait));
    }

    @Override
    public Optional<HeldLock> tryAcquireAll(SortedSet<String> names, Duration wait) {
        return take(String.join(",", names), () -> locks.tryAcquireAll(names, wait));
    }

    @Override
    public boolean isCurrent(String lock, long fencingToken) {
        return locks.isCurrent(lock, fencingToken);
    }

    private Optional<HeldLock> take(String name, Supplier<Optional<HeldLock>> taking) {
        var granted = new AtomicReference<Optional<HeldLock>>(Optional.empty());
        try {
            var held = observations.observe(about(SynodObservation.LOCK, name), context -> {
                var taken = taking.get();
                granted.set(taken);
                context.with(taken.isPresent() ? SynodOutcome.TAKEN : SynodOutcome.NOT_FREE);
                return taken;
            });
            return held.map(this::observed);
        } catch (RuntimeException | Error failed) {
            granted.get().ifPresent(HeldLock::close); // a handler has thrown, so the caller never gets the lock
            throw failed;
        }
    }

    private SynodObservationContext about(SynodObservation observed, String name) {
        return observations.of(observed).with(SynodKey.LOCK, written).with(SynodKey.NAME, name);
    }

    private HeldLock observed(HeldLock held) {
        var hold = observations.begin(
                about(SynodObservation.HOLD, held.name()).with(SynodKey.FENCING_TOKEN, held.fencingToken()));
        held.onLost(() -> hold.end(SynodOutcome.LOST));
        return new Observed(held, hold);
    }

    private record Observed(HeldLock held, Observations.Begun hold) implements HeldLock {

        @Override
        public String name() {
            return held.name();
        }

        @Override
        public long fencingToken() {
            return held.fencingToken();
        }

        @Override
        public Optional<TimedHold> timed() {
            return held.timed();
        }

        @Override
        public boolean isValid() {
            return held.isValid();
        }

        @Override
        public Duration remaining() {
            return held.remaining();
        }

        @Override
        public void onLost(Runnable action) {
            held.onLost(action);
        }

        @Override
        public void close() {
            end(held::close);
        }

        @Override
        public void closeInBackground() {
            end(held::closeInBackground);
        }

        private void end(Runnable release) {
            var outcome = held.isValid() ? SynodOutcome.RELEASED : SynodOutcome.LOST;
            release.run();
            hold.end(outcome);
        }
    }
}
