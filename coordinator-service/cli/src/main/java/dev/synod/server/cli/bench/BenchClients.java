package dev.synod.server.cli.bench;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** The clients of a run. All that they create in the cluster has the run's name, or one that begins with it. */
final class BenchClients {

    private static final Duration WITHIN = Duration.ofSeconds(10);

    /** How long a cluster may be without a president before the run begins. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);

    private final String name = "bench-" + UUID.randomUUID().toString().substring(0, 8);
    private final List<InstanceClient> instances;
    private final List<BenchClient> clients = new ArrayList<>();
    private boolean hasTopic;

    /** Has no clients yet, and nothing in the cluster. */
    BenchClients(List<InstanceClient> instances) {
        this.instances = instances;
    }

    /**
     * Opens the sessions of so many clients, spread over the instances.
     *
     * @param ttl after which their sessions end, if this process is killed
     * @param teller tells the user why this takes long
     */
    void open(int count, Duration ttl, Consumer<String> teller) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        for (int number = 0; number < count; number++) {
            var inOrder = new ArrayList<>(instances);
            Collections.rotate(inOrder, -number);
            var client = new BenchClient(inOrder, name, name + "-" + number, ttl);
            clients.add(client);
            open(client, begun, teller);
        }
    }

    /**
     * Tries again for a while if the cluster cannot do it, since it may still be starting.
     *
     * @param begun when the first client was opened: the sessions of all are not renewed
     */
    private static void open(BenchClient client, long begun, Consumer<String> teller)
            throws IOException, InterruptedException {
        boolean isTold = false;
        while (true) {
            try {
                client.open();
                return;
            } catch (HttpReply.RefusedException refused) {
                if (refused.status() < 500 || System.nanoTime() - begun > PATIENCE.toNanos()) {
                    throw refused;
                }
                if (!isTold) {
                    isTold = true;
                    var why = refused.getMessage();
                    teller.accept("waits up to " + PATIENCE.toSeconds() + " s for the cluster: " + why);
                }
                Thread.sleep(BETWEEN_TRIES);
            }
        }
    }

    /** Lets all clients send the workload's requests as {@code loop} decides, and adds up what they measured. */
    Measurement run(Workload workload, Function<Load.Request, Measurement> loop) throws InterruptedException {
        hasTopic |= workload == Workload.WRITES;
        var running = clients.stream()
                .map(client -> CompletableFuture.supplyAsync(
                        () -> loop.apply(() -> client.send(workload)), Thread.ofPlatform().daemon()::start))
                .toList();
        var all = new Measurement();
        for (var one : running) {
            try {
                all.add(one.get());
            } catch (ExecutionException defect) {
                throw new IllegalStateException(defect);
            }
        }
        return all;
    }

    /** The name of this run. */
    String name() {
        return name;
    }

    /** Removes everything that the run created. Returns why something is left; empty if nothing is. */
    Optional<String> cleanUp() {
        clients.forEach(BenchClient::disconnect);
        var paths = new ArrayList<>(
                clients.stream().flatMap(client -> client.sessionPath().stream()).toList());
        if (hasTopic) {
            paths.add("/v1/topics/" + name); // at last: a late event of an open session would create it again
        }
        var answering = new ArrayList<>(instances);
        return paths.stream().flatMap(path -> delete(path, answering).stream()).findFirst();
    }

    /** Asks the first instance that serves, and forgets those before. Returns why the thing is not deleted. */
    private static Optional<String> delete(String path, List<InstanceClient> answering) {
        var obstacle = Optional.<String>empty();
        while (!answering.isEmpty()) {
            try {
                answering.getFirst().delete(path, WITHIN).orRefuse();
                return Optional.empty();
            } catch (HttpReply.RefusedException refused) {
                obstacle = Optional.of(String.valueOf(refused.getMessage()));
                if (refused.status() < 500) {
                    break;
                }
            } catch (IOException unanswered) {
                obstacle = Optional.of(String.valueOf(unanswered.getMessage()));
            }
            answering.removeFirst();
        }
        return obstacle;
    }
}
