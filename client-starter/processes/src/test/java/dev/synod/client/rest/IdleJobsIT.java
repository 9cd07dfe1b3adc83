package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.StartRunRequest;
import dev.synod.client.Runs.JobOptions;
import dev.synod.client.Runs.News;
import dev.synod.client.Runs.Role;
import dev.synod.client.Runs.Watch;
import dev.synod.client.SessionSettings;
import dev.synod.client.StartPolicy;
import dev.synod.client.internal.MachineTimers;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.SessionLocks;
import dev.synod.client.internal.SessionRuns;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with the heap of the chart's voters has 653 slots for waiting requests. Do idle jobs leave some? */
@Tag("long")
@Timeout(180)
class IdleJobsIT {

    private static final int INSTANCES = 40;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final MachineTimers timers = new MachineTimers();
    private final List<Runnable> closings = new ArrayList<>();

    @AfterEach
    void stop() {
        threads.shutdownNow();
        timers.close();
    }

    /** An instance, with the request in which it waits for its 50 jobs. */
    private record Instance(SessionLocks locks, CompletableFuture<List<News>> news) {}

    private Instance start(ServerProcess server, int number) {
        var client = new RestSynodClient(RestSettings.of(List.of(server.address())));
        var settings = SessionSettings.of("shop-" + number, MINUTE).starting(StartPolicy.REQUIRED, MINUTE);
        var keeper = new SessionKeeper(client, timers, threads, settings);
        keeper.start();
        closings.addAll(List.of(keeper::close, client::close));
        var runs = new SessionRuns(client, keeper, timers, threads);
        var first = runs.due(IntStream.range(0, 50).mapToObj(job -> watch("job-" + job, 0)).toList(), MINUTE);
        var idle = first.stream().map(job -> watch(job.job(), job.position())).toList();
        return new Instance(
                new SessionLocks(client, keeper, timers, threads),
                CompletableFuture.supplyAsync(() -> runs.due(idle, MINUTE), threads));
    }

    private static Watch watch(String job, long position) {
        var never = Optional.of("cron 0 0 0 30 2 * in UTC");
        return new Watch(new JobOptions(job, never, Optional.of("recent")), Role.SCHEDULED, position);
    }

    @Test
    void fortyInstancesWithFiftyIdleJobsEachWaitForALock(@TempDir Path directory) {
        try (var server = ServerProcess.withHeap(directory, "384m").awaitReady();
                var operator = new RestSynodClient(RestSettings.of(List.of(server.address())))) {
            var all = IntStream.range(0, INSTANCES).mapToObj(number -> start(server, number)).toList();
            var held = all.get(0).locks().acquire("ledger", Duration.ZERO);

            var turns = all.stream()
                    .map(Instance::locks)
                    .map(locks -> CompletableFuture.runAsync(() -> locks.acquire("ledger", MINUTE).close(), threads))
                    .toList();
            awaitQueue(server, INSTANCES - 1);
            held.close();

            assertThat(turns).allSatisfy(turn -> assertThat(turn).succeedsWithin(MINUTE));
            operator.requestRun("job-49", StartRunRequest.now());
            assertThat(all).allSatisfy(one -> assertThat(one.news().join()).map(News::job).containsExactly("job-49"));
            closings.forEach(Runnable::run);
        }
    }

    private static void awaitQueue(ServerProcess server, int length) {
        var request = HttpRequest.newBuilder(server.address().resolve("/v1/locks/ledger")).build();
        var http = HttpClient.newHttpClient();
        await().atMost(MINUTE).until(() ->
                http.send(request, BodyHandlers.ofString()).body().split("queuePosition", -1).length > length);
    }
}
