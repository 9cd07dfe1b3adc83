package dev.synod.spring.internal.lock;

import dev.synod.api.ProblemType;
import dev.synod.client.Lease;
import dev.synod.client.LockOptions;
import dev.synod.client.LockOptions.Mode;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodException;
import dev.synod.spring.internal.call.AnnotationTexts;
import dev.synod.spring.internal.call.LeaseSource;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.call.RunningCalls;
import dev.synod.spring.internal.call.WorkResult;
import dev.synod.spring.internal.jpa.Versions;
import dev.synod.spring.internal.transaction.LockUse;
import dev.synod.spring.internal.transaction.TransactionalLocks;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Acquires a lock for each call; its name may depend on the arguments. */
public final class LockSource implements LeaseSource {

    private final Function<@Nullable Object[], String> name;
    private final LockOptions options;
    private final Duration wait;
    private final Handling handling;
    private final Supplier<TransactionalLocks> locks;
    private final RunningCalls running;
    private final Executor threads;

    LockSource(NameTemplate name, LockOptions options, Duration wait, Handling handling, Context context) {
        this.name = name::of;
        this.options = options;
        this.wait = wait;
        this.handling = handling;
        locks = () -> context.locks().get().writtenAs(name.toString());
        running = context.running();
        threads = context.threads();
    }

    private LockSource(LockSource like, Supplier<String> name) {
        this.name = arguments -> name.get();
        options = like.options;
        wait = like.wait;
        handling = like.handling;
        locks = like.locks;
        running = like.running;
        threads = like.threads;
    }

    /**
     * What happens after the grant, and at the release.
     *
     * @param refresh empty if the lock protects no data
     */
    record Handling(Optional<Versions> refresh, boolean releasesInBackground) {}

    /** What all annotations that acquire locks have in common. */
    public record Context(
            Supplier<TransactionalLocks> locks, RunningCalls running, AnnotationTexts texts, Executor threads) {}

    /** A bean in the name may know the tenant only in the caller's thread. A failure still goes to the subscriber. */
    @Override
    public LeaseSource forCall(@Nullable Object[] arguments) {
        try {
            var lock = name.apply(arguments);
            return new LockSource(this, () -> lock);
        } catch (RuntimeException nameless) {
            return new LockSource(this, () -> {
                throw nameless;
            });
        }
    }

    @Override
    public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
        var lock = name.apply(arguments);
        running.begin();
        Optional<LockUse> held = Optional.empty();
        try {
            held = handling.refresh().isPresent()
                    ? locks.get().tryAcquireForData(lock, options, wait, handling.refresh().get())
                    : locks.get().tryAcquireForCall(lock, options, wait);
            if (handling.releasesInBackground()) {
                held.ifPresent(LockUse::allowBackgroundRelease);
            }
            return held;
        } catch (SynodException.Refused refused) {
            if (options.mode() == Mode.PERMIT && refused.type() == ProblemType.HOLD_CONFLICT) {
                // During a deployment, other processes may still use the lock in another mode.
                return Optional.empty();
            }
            throw refused;
        } finally {
            if (held.isEmpty()) {
                running.end();
            }
        }
    }

    @Override
    public void leave(Lease lease, WorkResult result) {
        try {
            ((LockUse) lease).release();
        } finally {
            running.end();
        }
    }

    @Override
    public Runnable continueElsewhere(Lease lease) {
        return ((LockUse) lease).continueElsewhere();
    }

    @Override
    public RuntimeException refusal(@Nullable Object[] arguments) {
        return options.mode() == Mode.PERMIT
                ? new LockUnavailableException(
                        name.apply(arguments),
                        wait,
                        "all " + options.permits()
                                + " permits are in use, or others use it with another number or mode")
                : locks.get().unavailable(name.apply(arguments), wait);
    }

    @Override
    public Runnable onLost(Lease lease, Runnable action) {
        return running.onLost(lease, action);
    }

    @Override
    public boolean isExclusive() {
        return options.mode() == Mode.EXCLUSIVE;
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public Executor threads() {
        return threads;
    }
}
