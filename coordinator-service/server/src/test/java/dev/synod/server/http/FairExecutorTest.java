package dev.synod.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class FairExecutorTest {
    private static final int CLIENTS = 16 * Runtime.getRuntime().availableProcessors();
    private static final int MOST_REQUESTS = 10 * CLIENTS;

    /** Each is woken by a thread of its own, so most of them get into other queues than the requests. */
    private static final int WAITERS = 16;

    private final CompletableFuture<Boolean> busy = new CompletableFuture<>();
    private final CountDownLatch waiters = new CountDownLatch(WAITERS);
    private final Semaphore idleClients = new Semaphore(CLIENTS);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void wokenThreadsRunWhileNewRequestsKeepEveryProcessorBusy(boolean isInterrupted) throws InterruptedException {
        var threads = new FairExecutor(Thread::startVirtualThread);
        var answers = new ArrayList<CompletableFuture<Void>>();
        for (int i = 0; i < WAITERS; i++) {
            var answer = busy.thenRunAsync(() -> {}, Thread.ofPlatform()::start);
            answers.add(answer);
            threads.execute(() -> {
                answer.join();
                waiters.countDown();
            });
        }

        int sent = 0;
        while (sent < MOST_REQUESTS && waiters.getCount() > 0) {
            idleClients.acquire();
            threads.execute(() -> serve(isInterrupted));
            if (++sent == 2 * CLIENTS) {
                busy.complete(true);
                answers.forEach(CompletableFuture::join);
            }
        }

        assertThat(sent).as("requests before the last woken thread ran").isLessThan(MOST_REQUESTS);
        assertThat(idleClients.tryAcquire(CLIENTS, 30, TimeUnit.SECONDS)).as("all were served").isTrue();
    }

    private void serve(boolean isInterrupted) {
        long began = System.nanoTime();
        while (System.nanoTime() - began < 5_000_000) {
            Thread.onSpinWait();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        idleClients.release();
    }
}
