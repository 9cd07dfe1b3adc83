package dev.synod.server.rest.http;

import dev.synod.service.RequestWaiter;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.context.SmartLifecycle;

/**
 * Lets requests wait for a change, each on its own virtual thread. Each thread regularly checks that its client is
 * still connected and that this instance is not closing.
 *
 * <p>It stops before the web server, so that waiting requests end and the server need not wait for them.
 */
public final class WaitingRequests implements SmartLifecycle {

    /** The request attribute with the problem that ended a wait, because the caller may no longer wait. */
    static final String REFUSAL = WaitingRequests.class.getName() + ".refusal";

    private static final Duration PERMITTED_FOR = Duration.ofSeconds(1);

    private final Semaphore places;
    private volatile boolean open = true;

    /** @param places one permit for each request that may wait */
    public WaitingRequests(Semaphore places) {
        this.places = places;
    }

    /** Creates the waiter of a request. It checks every {@code lookUp} that the client is still connected. */
    public RequestWaiter waiter(HttpServletRequest request, Duration lookUp) {
        return new Waiter(request, lookUp);
    }

    private final class Waiter implements RequestWaiter {

        private final HttpServletRequest request;
        private final ClientConnection connection;
        private final Optional<Long> givesUpAt;
        private final Duration lookUp;
        private long permittedAt = System.nanoTime();

        private Waiter(HttpServletRequest request, Duration lookUp) {
            this.request = request;
            this.connection = ClientConnection.of(request);
            this.givesUpAt = RequestContexts.givesUpAt(request);
            this.lookUp = lookUp;
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public Duration limit(Duration within) {
            return givesUpAt
                    .map(end -> Duration.ofNanos(Math.clamp(end - nanos(), 0, within.toNanos())))
                    .orElse(within);
        }

        @Override
        public <T> T join(CompletableFuture<T> answer) {
            if (!answer.isDone()) {
                checkThread();
            }
            return answer.join();
        }

        /** The node's answer may need the very thread that would wait for it. */
        private void checkThread() {
            if (!connection.mayWait()) {
                throw new IllegalStateException("a request must not wait on an event loop");
            }
        }

        @Override
        public boolean enter() {
            return places.tryAcquire();
        }

        @Override
        public void leave() {
            connection.endWaiting();
            places.release();
        }

        /** Checks at most once per second, also while a stream always has news. */
        private boolean isRefused() {
            if (nanos() - permittedAt < PERMITTED_FOR.toNanos()) {
                return false;
            }
            permittedAt = nanos();
            var refusal = Permission.of(request).refusal();
            refusal.ifPresent(problem -> request.setAttribute(REFUSAL, problem));
            return refusal.isPresent();
        }

        @Override
        public <T> Waited<T> await(CompletableFuture<T> change) {
            checkThread();
            connection.startWaiting();
            while (true) {
                if (!open && !change.isDone()) { // also for streams whose news always come in time
                    change.cancel(false);
                    return new Waited.Closing<>();
                }
                if (limit(lookUp).isZero() || isRefused()) {
                    change.cancel(false);
                    return new Waited.ClientGone<>();
                }
                try {
                    return new Waited.Answered<>(change.get(lookUp.toMillis(), TimeUnit.MILLISECONDS));
                } catch (TimeoutException stillWaiting) {
                    if (!open) {
                        change.cancel(false);
                        return new Waited.Closing<>();
                    }
                    if (connection.isGone()) {
                        change.cancel(false);
                        return new Waited.ClientGone<>();
                    }
                } catch (ExecutionException nodeEnded) {
                    return new Waited.Closing<>();
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    return new Waited.Closing<>();
                }
            }
        }
    }

    @Override
    public void start() {
        open = true;
    }

    @Override
    public void stop() {
        open = false;
    }

    @Override
    public boolean isRunning() {
        return open;
    }
}
