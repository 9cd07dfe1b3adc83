package dev.synod.server.cli.lease;

import dev.synod.client.Elections;
import dev.synod.client.Lease;
import dev.synod.client.Locks;
import dev.synod.client.SessionSettings;
import dev.synod.client.StartPolicy;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.DaemonExecutor;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.SessionElections;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The session of a verb that runs a program. The client keeps it alive, at any of the instances, and gives it up before
 * the cluster does: so much earlier that the program can be stopped in between.
 */
final class ProgramSession {

    private static final String NOT_RENEWED = "no renewal was answered in time";

    /** One error must not cost the lease, but a wrong address must be told soon. */
    private static final Duration PATIENCE = Duration.ofMillis(300);

    /** For an answer that delays the end of the verb. */
    private static final Duration TO_CONFIRM = Duration.ofSeconds(2);

    private final InstanceClient instance;
    private final Duration ttl;
    private final Semaphore news = new Semaphore(0);
    private final MachineTimers timers = new MachineTimers();
    private final Executor executor = new DaemonExecutor(timers);
    private final RestSynodClient rest;
    private final LastAnswers answers;
    private final SynodClient client;
    private final SessionKeeper keeper;

    /** The session in which the lease was granted; empty before. */
    private Optional<String> granting = Optional.empty();

    /** Creates a session that is not open yet, and has the name of this verb and this process. */
    static ProgramSession of(InstanceClient instance, String verb, Duration ttl) {
        if (ttl.compareTo(Duration.ofSeconds(1)) < 0 || ttl.compareTo(Duration.ofDays(1)) > 0) {
            throw HttpReply.invalid("--ttl must be from 1s to 24h").refusal();
        }
        return new ProgramSession(instance, GuardedProgram.processName(verb), ttl);
    }

    private ProgramSession(InstanceClient instance, String process, Duration ttl) {
        this.instance = instance;
        this.ttl = ttl;
        rest = new RestSynodClient(restSettings(instance, ttl));
        answers = new LastAnswers(rest, news::release);
        client = answers.client();
        var settings = new SessionSettings(
                process, ttl, Map.of(), margin(ttl), StartPolicy.LAZY, Duration.ofSeconds(10), TO_CONFIRM);
        keeper = new SessionKeeper(client, timers, executor, settings);
        keeper.onChange(state -> wake());
    }

    /** The part of the TTL that the holder does without. A short TTL leaves less time to stop: renewals need it. */
    static double margin(Duration ttl) {
        long spare = ttl.minus(GuardedProgram.SHORTEST_STOP).toMillis() / 3;
        long toStop = Math.min(GuardedProgram.toStop(ttl).toMillis(), spare);
        return SessionSettings.CLOCK_RATE_BOUND + (double) toStop / ttl.toMillis();
    }

    /** A renewal is due after a third of the TTL. If its instance hangs, another must have time to answer. */
    private static RestSettings restSettings(InstanceClient instance, Duration ttl) {
        var usual = RestSettings.of(instance.urls());
        long left = (long) (ttl.toMillis() * (2.0 / 3 - margin(ttl)));
        var share = Duration.ofMillis(instance.urls().size() > 1 ? left / 2 : left);
        var toRenew = Collections.min(List.of(usual.keepAliveTimeout(), share));
        return new RestSettings(
                usual.endpoints(),
                InstanceClient.TO_CONNECT,
                usual.answerTimeout(),
                toRenew,
                PATIENCE,
                instance.credentials(),
                usual.trace());
    }

    Duration ttl() {
        return ttl;
    }

    LastAnswers answers() {
        return answers;
    }

    Locks locks() {
        return new SessionLocks(client, keeper, timers, executor);
    }

    Elections elections(String value) {
        long third = ttl.toMillis() / 3;
        return new SessionElections(client, keeper, timers, executor, value).pollingEvery(Duration.ofMillis(third));
    }

    /** The id of the session; empty while there is none. */
    Optional<String> id() {
        return keeper.session();
    }

    /**
     * Opens the session, and returns what is left of the wait. Without a wait, it ends at the first failure: the
     * address may be wrong, and nobody would learn that.
     *
     * @param name of the lock or election
     */
    Duration open(String name, Duration wait) throws IOException, InterruptedException {
        InstanceClient.checkName(name);
        long start = timers.nanos();
        keeper.start();
        while (true) {
            var left = wait.minusNanos(timers.nanos() - start);
            if (id().isPresent()) {
                return left.isNegative() ? Duration.ZERO : left;
            }
            endIfRefused(LastAnswers.OPEN);
            var failure = answers.failure(LastAnswers.OPEN);
            if (failure.isPresent() && !left.isPositive()) {
                throw unsettled(failure.get());
            }
            awaitNews(left);
        }
    }

    /** Ends {@link #awaitNews}. */
    void wake() {
        news.release();
    }

    /** Waits until a request has ended or the session has changed; if {@code left} is positive, at most so long. */
    void awaitNews(Duration left) throws InterruptedException {
        news.tryAcquire((left.isPositive() ? left : ttl).toMillis() + 1, TimeUnit.MILLISECONDS);
        news.drainPermits();
    }

    /** @throws HttpReply.RefusedException if the cluster has refused one of these requests, and would do so again */
    void endIfRefused(String... requests) {
        for (var request : requests) {
            answers.failure(request).filter(failure -> !hasExpired(failure)).ifPresent(ProgramSession::throwIfRefusal);
        }
    }

    /** The client opens another session then. */
    private static boolean hasExpired(SynodException failure) {
        return problem(failure).flatMap(HttpReply::problem).filter(type -> type.contains("session")).isPresent();
    }

    private static void throwIfRefusal(SynodException failure) {
        if (isRefusal(failure)) {
            throw problem(failure).orElseThrow().refusal();
        }
    }

    private static boolean isRefusal(SynodException failure) {
        return failure instanceof SynodException.Refused refused && refused.problem().status() != 429;
    }

    /**
     * Returns the failure in the words of the other verbs.
     *
     * @throws HttpReply.RefusedException if it is a refusal
     */
    IOException unsettled(SynodException failure) {
        throwIfRefusal(failure);
        return new IOException(describe(failure));
    }

    private String describe(SynodException failure) {
        var instances = String.join(", ", instance.urls().stream().map(String::valueOf).toList());
        return problem(failure).map(reply -> instances + " answered " + reply.summary())
                .or(() -> cause(failure, IOException.class)
                        .map(unsent -> "no answer from " + instances + ": " + InstanceClient.why(unsent)))
                .orElse(String.valueOf(failure.getMessage()));
    }

    /** The cluster's answer that has led to a failure; empty if there was none. */
    static Optional<HttpReply> problem(SynodException failure) {
        return cause(failure, SynodException.Refused.class).map(refused -> HttpReply.of(refused.problem()));
    }

    private static <T> Optional<T> cause(Throwable failure, Class<T> type) {
        return type.isInstance(failure)
                ? Optional.of(type.cast(failure))
                : Optional.ofNullable(failure.getCause()).flatMap(cause -> cause(cause, type));
    }

    /** Notes that the program runs under this lease, and returns its fencing token. */
    long granted(Lease lease) {
        granting = id();
        lease.onLost(this::wake);
        return lease.fencingToken();
    }

    /**
     * Waits until a lease is lost, and returns why. It looks at the lease's time itself: the client tells a loss in a
     * new thread, and the program may have used up the system's limit.
     *
     * @param takenAway the reason if the session still lives
     */
    String awaitLoss(Lease lease, Supplier<String> takenAway) throws InterruptedException {
        while (lease.isValid()) {
            awaitNews(lease.remaining().plusNanos(1));
        }
        if (granting.isPresent() && granting.equals(id())) {
            return takenAway.get();
        }
        return whyEnded();
    }

    private String whyEnded() {
        return answers.failure(LastAnswers.KEEP_ALIVE).map(this::whyNotRenewed).orElse(NOT_RENEWED);
    }

    private String whyNotRenewed(SynodException failure) {
        return problem(failure).filter(reply -> isRefusal(failure))
                .map(reply -> (hasExpired(failure) ? "" : "its renewal was refused: ") + reply.summary())
                .orElseGet(() -> NOT_RENEWED + ": " + describe(failure));
    }

    /**
     * Asks the cluster whether a lease was lost since the last renewal, and returns why. Empty without an answer.
     *
     * @param loss sends a request, and returns the loss that its answer shows
     */
    Optional<String> confirm(Function<SynodClient, Optional<String>> loss) throws InterruptedException {
        try {
            return CompletableFuture.supplyAsync(() -> loss.apply(client), executor)
                    .get(TO_CONFIRM.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            return cause(failed, SynodException.class).filter(ProgramSession::hasExpired).map(this::whyNotRenewed);
        } catch (TimeoutException unanswered) {
            return Optional.empty();
        }
    }

    /** Why there is no session; empty if there is one, or the cluster has ended it. */
    Optional<String> silence() {
        return id().isEmpty() && answers.failure(LastAnswers.KEEP_ALIVE).isPresent()
                ? Optional.of(whyEnded())
                : Optional.empty();
    }

    /** The session in which the lease was granted; empty if it had ended by then. */
    Optional<String> granting() {
        return granting;
    }

    /** Closes the session, and with it all that it has. Returns whether an instance has confirmed that. */
    boolean close() {
        keeper.close();
        timers.close();
        rest.close();
        return granting.filter(answers::hasClosed).isPresent();
    }
}
