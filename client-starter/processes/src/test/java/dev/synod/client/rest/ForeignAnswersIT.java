package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.SessionSettings;
import dev.synod.client.StartPolicy;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.SessionElections;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import dev.synod.client.internal.SessionRuns;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Do a hold, a run and a candidacy end only by Synod's own answer, whatever a proxy before it answers for a while? */
@Timeout(180)
@Tag("long")
class ForeignAnswersIT {

    private static final Instant FIRING = Instant.parse("2026-03-01T10:15:00Z");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** Names of locks, jobs and elections, at which the proxy answers with the status in the name. */
    private static final List<String> NAMES = IntStream.of(
                    200, 202, 204, 206, 301, 302, 304, 307, 400, 401, 403, 404, 405, 408, 409, 410, 412, 429, 500, 502,
                    503, 504)
            .mapToObj(status -> "behind-" + status)
            .toList();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** The server stores together what arrives together, but refuses too much at once. */
    private final ExecutorService few = Executors.newFixedThreadPool(8);

    @AfterEach
    void end() {
        threads.shutdownNow();
        few.shutdownNow();
    }

    @Test
    void whatAProxyAnswersEndsNothing(@TempDir Path directory) throws IOException {
        try (var server = new ServerProcess(directory).awaitReady();
                var proxy = new AnsweringProxy(server.address());
                var timers = new MachineTimers();
                var keeper = new SessionKeeper(client(proxy.address()), timers, threads, settings())) {
            keeper.start();
            var client = client(proxy.address());
            var locks = new SessionLocks(client, keeper, timers, threads);
            var runs = new SessionRuns(client, keeper, timers, threads);
            var elections = new SessionElections(client, keeper, timers, threads, "p");
            var held = ofAll(name -> locks.acquire(name, Duration.ZERO));
            var claimed = ofAll(name -> runs.claim(name, FIRING, 3).orElseThrow());
            var candidacies = NAMES.stream().map(elections::stand).toList();
            await(() -> candidacies.stream().allMatch(mine -> mine.leadership().isPresent()));

            proxy.beginToAnswer();
            held.forEach(mine -> few.execute(mine::close));
            claimed.forEach(mine -> few.execute(mine::succeeded));
            candidacies.forEach(mine -> few.execute(mine::withdraw));

            assertOver(name -> get(server, "/v1/locks/" + name).contains("\"holders\":[]"), "locks");
            assertOver(name -> get(server, "/v1/jobs/" + name + "/runs/" + FIRING).contains("\"succeeded\""), "runs");
            assertOver(name -> get(server, "/v1/elections/" + name).contains("\"candidates\":[]"), "candidacies");
            assertThat(keeper.session()).isPresent();
        }
    }

    private <T> List<T> ofAll(Function<String, T> request) {
        var asked = NAMES.stream()
                .map(name -> CompletableFuture.supplyAsync(() -> request.apply(name), few))
                .toList();
        return asked.stream().map(CompletableFuture::join).toList();
    }

    private static SessionSettings settings() {
        return SessionSettings.of("p", Duration.ofSeconds(60)).starting(StartPolicy.REQUIRED, Duration.ofSeconds(60));
    }

    /** Sends each request once. So the repetitions of the classes that use the client are tried too. */
    private static RestSynodClient client(URI address) {
        return new RestSynodClient(RestSettings.of(List.of(address)).withPatience(Duration.ZERO));
    }

    /** Waits until all are over in the cluster, or for 20 s. */
    private static void assertOver(Predicate<String> isOver, String what) {
        var left = new ArrayList<>(NAMES);
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!left.isEmpty() && System.nanoTime() - end < 0) {
            left.removeIf(isOver);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        assertThat(left).as(what + " that ended by the word of a proxy and go on in the cluster").isEmpty();
    }

    private static String get(ServerProcess server, String path) {
        try {
            var request = HttpRequest.newBuilder(server.address().resolve(path)).build();
            return HTTP.send(request, BodyHandlers.ofString()).body();
        } catch (IOException e) {
            return e.toString();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return e.toString();
        }
    }

    private static void await(BooleanSupplier condition) {
        Await.until("the condition", Duration.ofSeconds(30), condition::getAsBoolean);
    }
}
