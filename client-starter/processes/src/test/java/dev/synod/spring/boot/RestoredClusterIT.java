package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.OpenSessionRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.Event;
import dev.synod.api.event.PublishRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.client.rest.ServerProcess;
import dev.synod.spring.CausalListener;
import dev.synod.spring.listener.Listeners;
import dev.synod.testreport.Packaged;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Do listeners that keep running get each event of a cluster that was restored from an earlier backup? */
@Timeout(300)
@Tag("long")
class RestoredClusterIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Listening {
        private final List<String> heard = new CopyOnWriteArrayList<>();
        private final CompletableFuture<Boolean> mayReturn = new CompletableFuture<>();

        @CausalListener(topic = "orders")
        public void on(Event event) {
            heard.add(event.type());
            if (event.type().equals("lost2")) {
                mayReturn.join();
            }
        }
    }

    @Test
    void alsoIfTheTopicHasGrownPastTheirCursors() throws Exception {
        var server = new ServerProcess(Files.createDirectory(directory.resolve("old")));
        try (var inCluster = start(server.awaitReady(), "cluster");
                var inDatabase = start(server, "database")) {
            var applications = List.of(inCluster, inDatabase);
            publish(server, "kept");
            awaitHeard(applications, "kept");
            try (var client = client(server)) {
                var name = inCluster.getBean(Listeners.class).progress().get(0).listener();
                await().atMost(PATIENCE).until(() -> client.cursor("orders", name).orElseThrow().sequence() == 1);
            }
            synod("snapshot", "backup", "--url=" + server.address());
            publish(server, "lost1", "lost2");
            awaitHeard(applications, "kept", "lost1", "lost2");

            var settings = restore();
            try (var unseen = ServerProcess.with(directory, settings)) {
                publish(unseen.awaitReady(), "new1", "new2", "new3");
            }
            server.close();
            server = ServerProcess.at(server.address(), directory, settings);
            // The move past the last event is now tried until the new cluster answers.
            applications.forEach(application -> application.getBean(Listening.class).mayReturn.complete(true));

            awaitHeard(applications, "kept", "lost1", "lost2", "new1", "new2", "new3");
        } finally {
            server.close();
        }
    }

    /** Its session outlasts the restore. */
    private static ConfigurableApplicationContext start(ServerProcess server, String cursor) {
        return new SpringApplicationBuilder(Listening.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.application.name=" + cursor,
                        "--synod.client.endpoints=" + server.address(),
                        "--synod.client.ttl=30s",
                        "--synod.client.listener.cursor=" + cursor);
    }

    /** Returns the settings of the new node. */
    private List<String> restore() throws IOException, InterruptedException {
        int port = Ports.free();
        var members = "members=1=127.0.0.1:" + port;
        synod("restore", "backup", "--data-dir=data", "--cluster-id=two", "--node-id=1", "--" + members);
        return List.of(
                "--synod.cluster.id=two",
                "--synod.cluster." + members,
                "--synod.node.id=1",
                "--synod.peer.port=" + port);
    }

    private void synod(String... arguments) throws IOException, InterruptedException {
        var line = new ArrayList<>(List.of(Packaged.LAUNCHER));
        line.addAll(List.of(arguments));
        var process = new ProcessBuilder(line).directory(directory.toFile()).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static RestSynodClient client(ServerProcess server) {
        return new RestSynodClient(RestSettings.of(List.of(server.address())));
    }

    private static void publish(ServerProcess server, String... types) {
        try (var client = client(server)) {
            var opening = new OpenSessionRequest(Optional.of("shop"), Optional.of("5m"), Optional.empty());
            var session = Optional.of(client.open(opening, "for-" + types[0]).id());
            for (var type : types) {
                var event = new PublishRequest(session, Optional.of(type), Optional.empty(), null, Optional.empty());
                client.publish("orders", List.of(event), type);
            }
        } finally {
            CausalContextHolder.replace(CausalContext.EMPTY);
        }
    }

    private static void awaitHeard(List<ConfigurableApplicationContext> applications, String... types) {
        for (var application : applications) {
            var heard = application.getBean(Listening.class).heard;
            await().atMost(PATIENCE).until(() -> heard.contains(types[types.length - 1]));
            assertThat(heard).as(application.getId()).containsExactly(types);
        }
    }
}
