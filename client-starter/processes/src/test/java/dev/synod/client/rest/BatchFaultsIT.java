package dev.synod.client.rest;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.LockUnavailableException;
import dev.synod.client.SynodException;
import dev.synod.client.SynodSession;
import dev.synod.client.rest.BatchedCommandsIT.Work;
import dev.synod.client.rest.CommandProxy.Passed;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Two applications, one of them with a sidecar, publish events under a few locks. Answers to requests with many
 * commands are lost, each voter is paused, and one is killed. Has each lock one holder at a time, is each event stored
 * once, and is no hold left?
 */
@Tag("long")
@Timeout(900)
class BatchFaultsIT {

    private static final int LOCKS = 4;
    private static final int LOSE_EACH = 10;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerProcess> nodes = new ArrayList<>();
    private final List<CommandProxy> proxies = new ArrayList<>();
    private final List<ConfigurableApplicationContext> applications = new ArrayList<>();
    private final AtomicLongArray holders = new AtomicLongArray(LOCKS);
    private final AtomicLongArray newestTokens = new AtomicLongArray(LOCKS);
    private final Set<String> confirmed = ConcurrentHashMap.newKeySet();
    private final AtomicInteger batches = new AtomicInteger();
    private volatile boolean isOver;

    @Test
    void noLockHasTwoHoldersAndNoEventIsLostOrStoredTwice(@TempDir Path directory) throws IOException {
        startNodes(directory);
        var addresses = proxies.stream().map(CommandProxy::address).toList();
        applications.add(BatchedCommandsIT.application(addresses.subList(0, 3)));
        applications.add(BatchedCommandsIT.application(addresses.subList(3, 4)));
        var callers = IntStream.range(0, 24)
                .mapToObj(caller -> CompletableFuture.runAsync(() -> callUntilOver(caller), threads))
                .toList();

        for (var voter : nodes.subList(0, 3)) {
            awaitLostBatches(callers);
            voter.pause();
            awaitLostBatches(callers);
            voter.resume();
        }
        nodes.get(0).close();
        awaitLostBatches(callers);
        isOver = true;
        callers.forEach(CompletableFuture::join);

        assertThat(proxies.get(3).passed()).as("through the sidecar").anyMatch(Passed::hasCommands);
        check(nodes.get(1).address());
    }

    private void startNodes(Path directory) throws IOException {
        var ports = List.of(Ports.free(), Ports.free(), Ports.free(), Ports.free());
        var members = IntStream.range(0, 3).mapToObj(i -> (i + 1) + "=127.0.0.1:" + ports.get(i)).collect(joining(","));
        for (int i = 0; i < ports.size(); i++) {
            nodes.add(ServerProcess.with(Files.createDirectory(directory.resolve("node-" + i)), List.of(
                    i < 3 ? "--synod.node.id=" + (i + 1) : "--synod.node.role=observer",
                    "--synod.cluster.members=" + members,
                    "--synod.peer.port=" + ports.get(i))));
        }
        for (var node : nodes) {
            var proxy = new CommandProxy(node.awaitReady().address());
            proxy.lose(one -> !isOver && one.hasCommands() && batches.incrementAndGet() % LOSE_EACH == 0);
            proxies.add(proxy);
        }
    }

    private void awaitLostBatches(List<CompletableFuture<Void>> callers) {
        int before = batches.get();
        int published = confirmed.size();
        await().atMost(PATIENCE).until(() -> {
            callers.forEach(caller -> caller.getNow(null));
            return batches.get() >= before + 3 * LOSE_EACH && confirmed.size() >= published + 50;
        });
    }

    /** Both applications want the locks 0 and 1, and each has one more. */
    private void callUntilOver(int caller) {
        var application = applications.get(caller % 2);
        var work = application.getBean(Work.class);
        var events = application.getBean(Events.class);
        int lock = caller < 8 ? caller / 4 : 2 + caller % 2;
        for (int call = 0; !isOver; call++) {
            var name = caller + "-" + call;
            try {
                work.patiently("lock-" + lock, () -> underLock(lock, () -> {
                    events.publish("calls", new Publication("called", Optional.empty(), name));
                    confirmed.add(name);
                }));
            } catch (SynodException | LockUnavailableException failed) {
                // The call may fail during a fault. Its event is then stored once at most.
            }
        }
    }

    private void underLock(int lock, Runnable task) {
        long token = CurrentLease.fencingToken();
        assertThat(holders.incrementAndGet(lock)).as("holders").isOne();
        assertThat(newestTokens.getAndSet(lock, token)).isLessThan(token);
        try {
            task.run();
        } finally {
            holders.decrementAndGet(lock);
        }
    }

    private void check(URI node) {
        try (var client = new RestSynodClient(RestSettings.of(List.of(node)))) {
            var events = new ArrayList<Event>();
            while (events.addAll(client.events("calls", events.size(), 1_000, Duration.ZERO))) {
                assertThat(events.get(events.size() - 1).sequence()).isEqualTo(events.size());
            }
            System.out.println(events.size() + " events, " + batches + " requests with many commands");
            assertThat(events).map(event -> (String) event.data()).doesNotHaveDuplicates().containsAll(confirmed);
            for (var application : applications) {
                var session = application.getBean(SynodSession.class).session().orElseThrow();
                await().atMost(PATIENCE).until(() -> client.keepAlive(session).holds().isEmpty());
            }
        }
    }

    @AfterEach
    void endAll() {
        isOver = true;
        applications.forEach(ConfigurableApplicationContext::close);
        proxies.forEach(CommandProxy::close);
        nodes.forEach(ServerProcess::close);
        threads.shutdownNow();
    }
}
