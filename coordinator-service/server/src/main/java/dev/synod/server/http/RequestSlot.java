package dev.synod.server.http;

import dev.synod.server.rest.http.ClientConnection;
import dev.synod.server.rest.http.ClientPlaces;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The slot of one request among others. The request gives it up while it waits for a change. */
final class RequestSlot implements ClientConnection {

    /** After this time, a client that still keeps its request waiting is slow. */
    private static final long USUAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final BooleanSupplier isAwaited;
    private final Runnable disconnect;
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private @Nullable ClientPlaces places;
    private Runnable whenItLeaves = () -> {};
    private boolean isWaiting;
    private boolean hasWaited;
    private volatile long began;
    private volatile boolean isDisconnected;

    /** Any thread may call the two. */
    RequestSlot(BooleanSupplier isAwaited, Runnable disconnect) {
        this.isAwaited = isAwaited;
        this.disconnect = disconnect;
    }

    /** Returns false if {@code most} of these are taken. */
    boolean enter(ClientPlaces next, int most) {
        began = System.nanoTime();
        if (!next.enter(this, most)) {
            return false;
        }
        places = next;
        return true;
    }

    /** Runs this once, when the request gives its slot back for good. */
    void whenItLeaves(Runnable work) {
        whenItLeaves = work;
    }

    void leave() {
        if (places != null) {
            whenItLeaves.run();
            places.leave(this);
            places = null;
        }
    }

    @Override
    public CompletableFuture<Void> gone() {
        return gone;
    }

    @Override
    public boolean mayWait() {
        return !(Thread.currentThread() instanceof FastThreadLocalThread);
    }

    @Override
    public OptionalLong serviceNanos() {
        return places == null || hasWaited || isDisconnected
                ? OptionalLong.empty()
                : OptionalLong.of(System.nanoTime() - began);
    }

    @Override
    public void startWaiting() {
        if (places != null && !isWaiting) {
            isWaiting = true;
            hasWaited = true;
            places.leave(this);
        }
    }

    @Override
    public void endWaiting() {
        if (places != null && isWaiting) {
            isWaiting = false;
            places.enter(this, Integer.MAX_VALUE);
        }
    }

    @Override
    public boolean isNew() {
        return System.nanoTime() - began <= USUAL_NANOS;
    }

    @Override
    public boolean isAwaited() {
        return !isNew() && isAwaited.getAsBoolean();
    }

    @Override
    public void disconnect() {
        isDisconnected = true;
        disconnect.run();
    }
}
