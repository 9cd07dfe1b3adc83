package dev.synod.spring.internal.transaction;

import dev.synod.client.HeldLock;
import dev.synod.client.LockOptions.Mode;
import dev.synod.client.TimedHold;
import dev.synod.spring.internal.jpa.Versions;
import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One user's part in a hold of the cluster: an annotated call, or code that uses {@link TransactionalLocks}. While a
 * thread has it, calls in that thread may share the hold.
 */
public final class LockUse implements HeldLock {

    private static final ThreadLocal<Deque<LockUse>> THREAD = ThreadLocal.withInitial(ConcurrentLinkedDeque::new);

    private final String name;
    private final SharedHold hold;
    private final boolean isShareable;
    private final Deque<LockUse> thread;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile boolean isSharedByContext;
    private volatile Versions versions = Versions.KEEP;
    private volatile boolean guardsCommits;
    private volatile boolean isExpired;

    /**
     * A use that the current thread has from now on.
     *
     * @param isShareable whether other users of the thread may have the hold too
     */
    LockUse(String name, SharedHold hold, boolean isShareable) {
        this.name = name;
        this.hold = hold;
        this.isShareable = isShareable;
        guardsCommits = hold.options().mode() != Mode.PERMIT;
        thread = ofThread();
        thread.addLast(this);
    }

    /** What the current thread has, or the subscription for which it works now. */
    public static Deque<LockUse> ofThread() {
        return THREAD.get();
    }

    /** Notes that the subscriptions inside this one get the hold from Reactor's context. */
    public void shareByContext() {
        isSharedByContext = true;
    }

    /**
     * What the current thread has for a subscription whose context names no holder. It is no part of a subscription
     * that {@link #shareByContext}: that may only have woken it, as a sink does in the thread that emits.
     */
    public static Deque<LockUse> outsideContexts() {
        var uses = new ConcurrentLinkedDeque<>(ofThread());
        uses.removeIf(use -> use.isSharedByContext);
        return uses;
    }

    /** Runs work of a subscription, which has these locks in whatever thread it runs. */
    public static <T extends @Nullable Object> T with(Deque<LockUse> uses, Supplier<T> work) {
        var before = THREAD.get();
        THREAD.set(uses);
        try {
            return work.get();
        } finally {
            THREAD.set(before);
        }
    }

    /** As {@link #with}, for work without a result. */
    public static void runWith(Deque<LockUse> uses, Runnable work) {
        with(uses, () -> {
            work.run();
            return uses;
        });
    }

    SharedHold hold() {
        return hold;
    }

    /** Notes that this user must read what the last holder has committed. */
    void protectData(Versions wanted) {
        versions = wanted;
        hold.noteEarlierReads();
    }

    Versions versions() {
        return versions;
    }

    /** Whether its user has released it. */
    public boolean isClosed() {
        return isClosed.get();
    }

    boolean isShareable() {
        return isShareable;
    }

    /**
     * Whether the current user is a subscription that began inside the call that has this. It is a part of that call's
     * work, also when the call has returned.
     */
    @SuppressWarnings("ReferenceEquality")
    boolean isAroundSubscription() {
        return thread != ofThread();
    }

    /**
     * Called when an annotated call has returned, but its work continues in other threads. Run the result when the work
     * is over. Until then, nobody shares the hold. The thread keeps it only for a pending transaction: without one, the
     * thread's next task may be any other.
     */
    public Runnable continueElsewhere() {
        hold.beginWork();
        if (!TransactionEnd.isPending()) {
            thread.remove(this);
        }
        return hold::endWork;
    }

    /** Lets transactions commit after its loss. */
    public void allowLateCommits() {
        guardsCommits = false;
    }

    /** Notes that its time is over: the release that follows is a loss for its user. */
    public void expire() {
        isExpired = true;
    }

    /** Whether it is lost, and protects what transactions write. */
    boolean forbidsCommits() {
        return guardsCommits && (isExpired || (!hold.held().isValid() && !hold.isReleased()));
    }

    /** Notes that this user need not wait until Synod has the release. Call it once at most. */
    public void allowBackgroundRelease() {
        hold.allowBackground();
    }

    /** Releases it now, although a transaction may be pending. */
    public void release() {
        thread.remove(this);
        if (isClosed.compareAndSet(false, true)) {
            hold.leave();
        }
    }

    /** Releases it when all transactions have ended to which this thread can write, or now if there is none. */
    @Override
    public void close() {
        var afterOuter = TransactionEnd.afterOuter();
        if (afterOuter.isEmpty() && !TransactionEnd.isPending()) {
            release();
        } else if (isClosed.compareAndSet(false, true)) {
            thread.removeLastOccurrence(this);
            var kept = new LockUse(name, hold, true);
            kept.guardsCommits = guardsCommits;
            afterOuter.ifPresentOrElse(
                    end -> end.execute(kept::release), () -> TransactionEnd.afterCompletion(status -> kept.release()));
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public long fencingToken() {
        return hold.held().fencingToken();
    }

    @Override
    public SortedMap<String, Long> fencingTokens() {
        var tokens = HeldLock.super.fencingTokens();
        tokens.replaceAll(hold.held().fencingTokens()::getOrDefault); // a shared hold may have more locks
        return tokens;
    }

    @Override
    public Optional<TimedHold> timed() {
        return hold.held().timed();
    }

    @Override
    public boolean isValid() {
        return !isClosed.get() && hold.held().isValid();
    }

    @Override
    public Duration remaining() {
        return isClosed.get() ? Duration.ZERO : hold.held().remaining();
    }

    @Override
    public void onLost(Runnable action) {
        hold.held().onLost(() -> {
            if (!isClosed.get()) {
                action.run();
            }
        });
    }
}
