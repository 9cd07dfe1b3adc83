package dev.synod.server.rest.http;

import dev.synod.service.RequestWaiter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.context.SmartLifecycle;

/**
 * Lets requests wait for a change, each on its own virtual thread. A wait ends at once if its client has gone,
 * and each thread regularly checks that this instance is not closing.
 *
 * <p>It stops before the web server, so that waiting requests end and the server need not wait for them.
 */
public final class WaitingRequests implements SmartLifecycle {

    private static final Duration PERMITTED_FOR = Duration.ofSeconds(1);

    private final Semaphore places;
    private volatile boolean open = true;

    /** @param places one permit for each request that may wait */
    public WaitingRequests(Semaphore places) {
        this.places = places;
    }

    /** Creates the waiter of a request. It checks every {@code lookUp} that this instance is not closing. */
    public RequestWaiter waiter(RestRequest request, Duration lookUp) {
        return new Waiter(request, lookUp);
    }

    private final class Waiter implements RequestWaiter {

        private final RestRequest request;
        private final ClientConnection connection;
        private final Optional<Long> givesUpAt;
        private final Duration lookUp;
        private long permittedAt = System.nanoTime();

        private Waiter(RestRequest request, Duration lookUp) {
            this.request = request;
            this.connection = request.connection();
            this.givesUpAt = request.givesUpAt();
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
            var refusal = request.sender().flatMap(sender -> sender.permission().refusal());
            refusal.ifPresent(request::refuse);
            return refusal.isPresent();
        }

        @Override
        public <T> Waited<T> await(CompletableFuture<T> change) {
            checkThread();
            connection.startWaiting();
            var changeOrGone = CompletableFuture.anyOf(change, connection.gone());
            while (true) {
                if (!open && !change.isDone()) { // also for streams whose news always come in time
                    change.cancel(false);
                    return new Waited.Closing<>();
                }
                if (connection.gone().isDone() || limit(lookUp).isZero() || isRefused()) {
                    change.cancel(false);
                    return new Waited.ClientGone<>();
                }
                try {
                    changeOrGone.get(lookUp.toMillis(), TimeUnit.MILLISECONDS);
                    if (change.isDone()) {
                        return new Waited.Answered<>(change.get());
                    }
                } catch (TimeoutException stillWaiting) {
                    if (!open) {
                        change.cancel(false);
                        return new Waited.Closing<>();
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
