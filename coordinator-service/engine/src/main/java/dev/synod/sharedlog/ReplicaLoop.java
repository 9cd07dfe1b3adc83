package dev.synod.sharedlog;

import dev.synod.node.port.NodeClock;
import dev.synod.sharedlog.LogStore.StoredSnapshot;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The daemon threads of a replica. One calls the database. One ends the requests whose time is over while that call
 * hangs. One stores snapshots, over a connection of its own.
 */
public final class ReplicaLoop implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Replica.class.getName());

    private static final long WATCH_MILLIS = 200;
    private static final long GATHERING_NANOS = 150_000;

    private final ReplicaSettings settings;
    private final Supplier<? extends LogStore> stores;
    private final Replica replica;
    private final Thread thread = Thread.ofPlatform().name("synod-log").daemon().unstarted(this::run);
    private final ScheduledExecutorService background =
            Executors.newScheduledThreadPool(2, Thread.ofPlatform().name("synod-log-background").daemon().factory());
    private final Semaphore storing = new Semaphore(1);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** Set while the loop is to be suspended. It completes when the connection is closed, or the loop is resumed. */
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> suspension = new AtomicReference<>();

    private volatile boolean closing;

    private ReplicaLoop(ReplicaSettings settings, Supplier<? extends LogStore> stores, ReplicaListener listener) {
        this.settings = settings;
        this.stores = stores;
        // No seed: processes that are restored from one checkpoint would draw the same marks.
        var random = new SecureRandom();
        replica = new Replica(
                settings, new Replica.Ports(NodeClock.MACHINE, random::nextLong, listener, this::store, this::resume));
    }

    /**
     * Starts a replica, and does not wait for the database.
     *
     * @param stores returns a new store: one for the log after each suspension, and one for each snapshot. The loop
     *     closes them
     */
    public static ReplicaLoop start(
            ReplicaSettings settings, Supplier<? extends LogStore> stores, ReplicaListener listener) {
        var loop = new ReplicaLoop(settings, stores, listener);
        var unused = loop.background.scheduleWithFixedDelay(
                loop.replica::endOverdueRequests, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
        loop.thread.start();
        return loop;
    }

    public Replica replica() {
        return replica;
    }

    /**
     * Closes the connections, and waits for that. The next request resumes the loop. No session of this process may be
     * open, since nobody is told of lost commits meanwhile.
     */
    public void suspend() {
        var disconnected = new CompletableFuture<Boolean>();
        var earlier = suspension.compareAndExchange(null, disconnected);
        LockSupport.unpark(thread);
        CompletableFuture.anyOf(earlier == null ? disconnected : earlier, ended).join();
        storing.acquireUninterruptibly();
        storing.release();
    }

    /** Lets the loop look for work, and connect again if it is suspended. */
    public void resume() {
        Optional.ofNullable(suspension.getAndSet(null)).ifPresent(waiting -> waiting.complete(false));
        LockSupport.unpark(thread);
    }

    private void run() {
        try {
            while (!closing) {
                var asked = suspension.get();
                if (asked == null) {
                    serve();
                } else {
                    asked.complete(true);
                    LockSupport.park(this);
                }
            }
            replica.stop("it has been closed");
        } catch (UnappliedRowException unapplied) {
            var why = String.valueOf(unapplied.getMessage());
            LOG.log(Level.ERROR, "This instance has stopped reading the log in the database: " + why, unapplied);
            replica.stop(why);
        } catch (RuntimeException | Error failure) {
            LOG.log(Level.ERROR, "This instance has stopped reading the log in the database", failure);
            replica.stop("it has stopped because of " + failure + ". Read its log, and restart it");
        } finally {
            background.shutdown();
            ended.complete(true);
        }
    }

    private void serve() {
        try (var store = stores.get()) {
            while (isServing()) {
                replica.nextCall().ifPresentOrElse(call -> gatherAfter(call.apply(store)), this::sleep);
            }
        }
        if (!closing) {
            replica.suspend();
        }
    }

    private boolean isServing() {
        return !closing && suspension.get() == null;
    }

    /**
     * Rows are committed one after the other, so each should be full. If requests wait already, the callers that this
     * result answers get a moment to join them. A lone caller finds none waiting.
     */
    private void gatherAfter(Runnable result) {
        result.run();
        long end = System.nanoTime() + GATHERING_NANOS;
        if (replica.dueNanos() - end < 0) {
            for (long left = GATHERING_NANOS; left > 0; left = end - System.nanoTime()) {
                LockSupport.parkNanos(this, left);
            }
        }
    }

    private void sleep() {
        long nanos = replica.dueNanos() - System.nanoTime();
        if (isServing()) { // the wait for the replica's lock may have used up the wake-up
            LockSupport.parkNanos(this, nanos);
        }
    }

    private void store(StoredSnapshot snapshot) {
        if (!storing.tryAcquire()) {
            return; // the next one takes its place
        }
        background.execute(() -> {
            try (var store = stores.get()) {
                store.store(snapshot);
                store.truncate(settings.kept());
                replica.snapshotEnded(Optional.empty());
            } catch (LogStoreException failure) {
                LOG.log(Level.WARNING, "The log in the database could not be truncated: " + failure.getMessage());
                replica.snapshotEnded(Optional.ofNullable(failure.getMessage()));
            } finally {
                storing.release();
            }
        });
    }

    /** Waits for the calls of the database that are under way, and answers all requests. */
    @Override
    public void close() {
        closing = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
            background.close();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
