package dev.synod.client.rest;

import dev.synod.client.Batcher;
import dev.synod.client.DaemonExecutor;
import dev.synod.client.SynodException;
import dev.synod.client.rest.Endpoint.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Sends acquires, releases and events to one coordinator, many in one request if they come at the same time. A command
 * without company is an ordinary request. Each is tried once here; {@link Endpoints} repeats it.
 */
final class CommandSender {

    /** In characters. A node serves a body of up to 4 KiB on its event loop. */
    private static final int LARGEST = 4_000;

    /** A command counts as so large at least, so that a request never has too many. */
    private static final int SMALLEST = 64;

    /** Tells a caller to send its command as a request of its own. */
    private static final Outcome ALONE = Optional::empty;

    /** The answer to a command. It throws in the thread that asks for it, so that no two share an exception. */
    private interface Outcome extends Supplier<Optional<HttpAnswer>> {}

    /**
     * A command that follows a release in its request, and is not sent otherwise.
     *
     * @param answer empty if there is none
     */
    record Follower(ApiRequest request, CompletableFuture<Optional<HttpAnswer>> answer) {}

    /** @param json as an element of a request for many, with its follower */
    private record Command(ApiRequest request, Origin origin, Optional<Follower> follower, String json) {

        int size() {
            return Math.max(json.length() + 1, follower.isPresent() ? 2 * SMALLEST : SMALLEST);
        }
    }

    private final Endpoint endpoint;
    private final Batcher<Command, Outcome> batcher;

    CommandSender(Endpoint endpoint) {
        this.endpoint = endpoint;
        batcher = new Batcher<>(
                this::sendAll, Batcher.Limits.usual(Command::size, LARGEST), DaemonExecutor.onDemand("synod-batch"));
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /** As {@link Endpoint#send}, for a command that does not wait. */
    HttpAnswer send(ApiRequest request, Optional<String> context) {
        return request.body().orElse("").length() > LARGEST // not worth a copy
                ? endpoint.send(request, context)
                : send(request, context, Optional.empty());
    }

    HttpAnswer send(ApiRequest request, Optional<String> context, Optional<Follower> follower) {
        return send(command(request, request, context, follower), Duration.ZERO);
    }

    /**
     * Sends an acquire that may wait.
     *
     * @param joining takes its place if it has company, and does not wait
     * @param postponed how long it need not leave, since it cannot be granted before another command is sent
     */
    HttpAnswer acquire(ApiRequest request, ApiRequest joining, Optional<String> context, Duration postponed) {
        return send(command(request, joining, context, Optional.empty()), postponed);
    }

    private HttpAnswer send(Command command, Duration postponed) {
        // An interrupt would close the connection of the others too.
        boolean goesAlone = Thread.currentThread().isInterrupted() || command.size() > LARGEST;
        var answer = goesAlone
                ? Optional.<HttpAnswer>empty()
                : await(postponed.isZero() ? batcher.ask(command) : batcher.tell(command, postponed));
        return answer.orElseGet(() -> endpoint.send(command.request(), command.origin()));
    }

    /**
     * Returns at once. The answer is empty, or fails, if the release needs another try.
     *
     * @param isAwaited whether somebody waits for its lock, so that it must not linger
     */
    CompletableFuture<Optional<HttpAnswer>> begin(
            ApiRequest release, Optional<String> context, Optional<Follower> follower, boolean isAwaited) {
        var command = command(release, release, context, follower);
        return (isAwaited ? batcher.tell(command, Duration.ZERO) : batcher.tell(command)).thenApply(Outcome::get);
    }

    private Command command(
            ApiRequest request, ApiRequest withOthers, Optional<String> context, Optional<Follower> follower) {
        var origin = endpoint.origin(context);
        var json = CommandsJson.command(withOthers, origin)
                + follower.map(next -> "," + CommandsJson.command(next.request(), Origin.NONE)).orElse("");
        return new Command(request, origin, follower, json);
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
        if (commands.size() == 1 && first.follower().isEmpty()) {
            if (first.request().mayWait()) {
                return List.of(ALONE); // it must not hold back the next batch
            }
            var answer = Optional.of(endpoint.send(first.request(), first.origin()));
            return List.of(() -> answer);
        }
        var request = CommandsJson.request(commands.stream().map(Command::json).toList(), first.request().timeout());
        try {
            return outcomes(commands, endpoint.send(request, Origin.NONE));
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
            boolean isRefused = whole.status() / 100 == 4 || whole.isOverloaded();
            return Collections.nCopies(commands.size(), isRefused ? ALONE : () -> Optional.of(whole));
        }
        long followers = commands.stream().filter(command -> command.follower().isPresent()).count();
        if (whole.commands().size() != commands.size() + followers) {
            throw endpoint.foreign(whole);
        }
        var answers = whole.commands().iterator();
        var outcomes = new ArrayList<Outcome>();
        for (var command : commands) {
            var answer = Optional.of(answers.next());
            outcomes.add(() -> answer);
            command.follower().ifPresent(follower -> follower.answer().complete(Optional.of(answers.next())));
        }
        return outcomes;
    }
}
