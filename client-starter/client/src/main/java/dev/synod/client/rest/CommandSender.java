package dev.synod.client.rest;

import dev.synod.client.SynodException;
import dev.synod.client.internal.Batcher;
import dev.synod.client.internal.DaemonExecutor;
import dev.synod.client.rest.Endpoint.Origin;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Sends acquires, releases and events to one coordinator, many in one request if they come at the same time. A command
 * without company is an ordinary request. So is a release while the node is busy: only then does it get one of the
 * node's reserved slots. Each is tried once here; {@link Endpoints} repeats it.
 */
final class CommandSender {

    /** In characters. A node serves a body of up to 4 KiB on its event loop. */
    private static final int LARGEST = 4_000;

    /** A command counts as so large at least, so that a request never has too many. */
    private static final int SMALLEST = 64;

    /** A node whose answer takes so long may be queueing requests. */
    private static final Duration SLOW = Duration.ofMillis(100);

    private static final Duration BUSY_FOR = Duration.ofSeconds(1);

    /** Tells a caller to send its command as a request of its own. */
    private static final Outcome ALONE = Optional::empty;

    /** The answer to a command. It throws in the thread that asks for it, so that no two share an exception. */
    private interface Outcome extends Supplier<Optional<HttpAnswer>> {}

    /** @param json as an element of a request for many */
    record Command(ApiRequest request, Origin origin, String json) {

        int size() {
            return Math.max(json.length() + 1, SMALLEST);
        }
    }

    private final Endpoint endpoint;
    private final Batcher<Command, Outcome> batcher;
    private final long slowNanos;
    private final long busyForNanos;

    /** By {@link System#nanoTime}. */
    private volatile long busyUntil = System.nanoTime();

    CommandSender(Endpoint endpoint) {
        this(endpoint, Batcher.Limits.usual(Command::size, LARGEST), SLOW, BUSY_FOR);
    }

    /** @param busyFor how long releases go alone after an answer that was {@code slow}, or said overloaded */
    CommandSender(Endpoint endpoint, Batcher.Limits<Command> limits, Duration slow, Duration busyFor) {
        this.endpoint = endpoint;
        batcher = new Batcher<>(this::sendAll, limits, DaemonExecutor.onDemand("synod-batch"));
        slowNanos = slow.toNanos();
        busyForNanos = busyFor.toNanos();
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** As {@link Endpoint#send}, for a command that does not wait. */
    HttpAnswer send(ApiRequest request, Optional<String> context) {
        return send(request, request, context);
    }

    /** @param joining takes the place of the request if that has company, and does not wait */
    HttpAnswer send(ApiRequest request, ApiRequest joining, Optional<String> context) {
        // An interrupt would close the connection of the others too.
        boolean isInterrupted = Thread.currentThread().isInterrupted();
        if (isInterrupted || needsReservedSlot(request) || request.body().orElse("").length() > LARGEST) {
            return noted(endpoint.send(request, context));
        }
        return await(batcher.ask(command(request, joining, context)))
                .orElseGet(() -> noted(endpoint.send(request, context)));
    }

    /**
     * Returns at once. The answer is empty, or fails, if the release needs another try.
     *
     * @param isAwaited whether somebody probably waits for its lock, so that it must not linger
     */
    CompletableFuture<Optional<HttpAnswer>> begin(ApiRequest release, Optional<String> context, boolean isAwaited) {
        if (needsReservedSlot(release)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        var command = command(release, release, context);
        return (isAwaited ? batcher.tell(command, Duration.ZERO) : batcher.tell(command)).thenApply(Outcome::get);
    }

    private boolean needsReservedSlot(ApiRequest request) {
        return isRelease(request) && System.nanoTime() - busyUntil < 0;
    }

    private static boolean isRelease(ApiRequest request) {
        return request.method() == ApiRequest.Method.DELETE;
    }

    private HttpAnswer timed(ApiRequest request, Origin origin) {
        long begin = System.nanoTime();
        var answer = endpoint.send(request, origin);
        if (System.nanoTime() - begin >= slowNanos) {
            foundBusy();
        }
        return noted(answer);
    }

    private HttpAnswer noted(HttpAnswer answer) {
        if (answer.worst().isOverloaded()) {
            foundBusy();
        }
        return answer;
    }

    private void foundBusy() {
        busyUntil = System.nanoTime() + busyForNanos;
    }

    private Command command(ApiRequest request, ApiRequest withOthers, Optional<String> context) {
        var origin = endpoint.origin(context);
        return new Command(request, origin, CommandsJson.command(withOthers, origin));
    }

    private Optional<HttpAnswer> await(CompletableFuture<Outcome> outcome) {
        try {
            return outcome.get().get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw batcher.withdraw(outcome)
                    ? new SynodException.Unavailable("interrupted while waiting")
                    : new SynodException.UnknownOutcome(
                            "interrupted while waiting for the answer of " + endpoint.address());
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RejectedExecutionException) {
                return Optional.empty(); // the process can start no more threads
            }
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failed.getCause();
        }
    }

    private List<Outcome> sendAll(List<Command> commands) {
        var first = commands.get(0);
        if (commands.size() == 1) {
            if (first.request().mayWait()) {
                return List.of(ALONE); // it must not hold back the next batch
            }
            var answer = Optional.of(timed(first.request(), first.origin()));
            return List.of(() -> answer);
        }
        var request = CommandsJson.request(commands.stream().map(Command::json).toList(), first.request().timeout());
        try {
            return outcomes(commands, timed(request, Origin.NONE));
        } catch (SynodException silent) {
            return Collections.nCopies(commands.size(), () -> {
                var why = String.valueOf(silent.getMessage());
                throw silent instanceof SynodException.Unavailable
                        ? new SynodException.Unavailable(why, silent)
                        : new SynodException.UnknownOutcome(why, silent);
            });
        }
    }

    private List<Outcome> outcomes(List<Command> commands, HttpAnswer whole) {
        if (!whole.isSuccess()) {
            // Alone, a malformed command fails no other, and a release is admitted before other requests.
            Outcome refused = whole.status() / 100 == 4 ? ALONE : () -> Optional.of(whole);
            return commands.stream()
                    .map(command -> whole.isOverloaded() && isRelease(command.request()) ? ALONE : refused)
                    .toList();
        }
        if (whole.commands().size() != commands.size()) {
            throw endpoint.foreign(whole);
        }
        return whole.commands().stream().<Outcome>map(answer -> () -> Optional.of(answer)).toList();
    }
}
