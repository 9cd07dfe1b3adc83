package dev.synod.server.rest;

import dev.synod.server.rest.connection.EventLoop;
import dev.synod.server.transport.NettyEventLoop;
import dev.synod.server.wiring.TransportEventLoop;
import java.nio.channels.SelectableChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A real event loop whose time a test can stop and move. */
final class StoppableLoop implements EventLoop, AutoCloseable {

    private record Timer(long due, Runnable work) {}

    private final TransportEventLoop real = new TransportEventLoop(new NettyEventLoop(), () -> false);
    private final List<Timer> held = new ArrayList<>();
    private final AtomicInteger registered = new AtomicInteger();
    private volatile AtomicInteger pausesOfNewest = new AtomicInteger();
    private volatile CompletableFuture<Boolean> unblocked = CompletableFuture.completedFuture(true);
    private boolean isStopped;

    /** The time while it is stopped; otherwise its distance from the system's. */
    private long time;

    synchronized void stop() {
        time = nanos();
        isStopped = true;
    }

    /** Moves the stopped time. The timers that are due then run soon. */
    synchronized void advance(Duration by) {
        time += by.toNanos();
        var due = held.stream().filter(timer -> timer.due() - time <= 0).toList();
        held.removeAll(due);
        due.forEach(timer -> real.soon(timer.work()));
    }

    /** Blocks the loop's thread until {@link #resume}, as a disk that hangs does. */
    void block() {
        unblocked = new CompletableFuture<>();
        real.soon(unblocked::join);
    }

    @Override
    public boolean mayBeBlocked() {
        return !unblocked.isDone();
    }

    synchronized void resume() {
        unblocked.complete(true);
        if (isStopped) {
            held.forEach(timer -> real.after(Duration.ofNanos(timer.due() - time), timer.work()));
            held.clear();
            time -= System.nanoTime();
            isStopped = false;
        }
    }

    /** Waits until the loop has looked at all sockets again. Fails if it is blocked. */
    void awaitARound() {
        var done = new CompletableFuture<Boolean>();
        soon(() -> after(Duration.ZERO, () -> done.complete(true)));
        done.orTimeout(10, TimeUnit.SECONDS).join();
    }

    /** How many sockets were added so far. */
    int registered() {
        return registered.get();
    }

    /** How often the loop has stopped reading the socket that was added last: it does when it passes that on. */
    int pausesOfNewest() {
        return pausesOfNewest.get();
    }

    @Override
    public synchronized long nanos() {
        return isStopped ? time : System.nanoTime() + time;
    }

    @Override
    public boolean soon(Runnable work) {
        return real.soon(work);
    }

    @Override
    public synchronized void after(Duration delay, Runnable work) {
        if (delay.isZero()) {
            real.after(delay, work);
        } else {
            hold(new Timer(nanos() + delay.toNanos(), work));
        }
    }

    /** The time may stop before the timer is due. */
    private synchronized void hold(Timer timer) {
        long left = timer.due() - nanos();
        if (left <= 0) {
            real.soon(timer.work());
        } else if (isStopped) {
            held.add(timer);
        } else {
            real.after(Duration.ofNanos(left), () -> hold(timer));
        }
    }

    @Override
    public Optional<Registration> register(SelectableChannel socket, Reader reader) {
        var pauses = new AtomicInteger();
        pausesOfNewest = pauses;
        registered.incrementAndGet();
        return real.register(socket, reader).map(added -> {
            Runnable pause = () -> {
                pauses.incrementAndGet();
                added.pause().run();
            };
            return new Registration(added.listen(), pause, added.cancel());
        });
    }

    @Override
    public void close() {
        real.close();
    }
}
