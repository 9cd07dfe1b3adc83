package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A cluster that grows and shrinks as {@code helm upgrade} has it, with the real server in the place of pods. */
@Timeout(300)
@Tag("long")
class ScalingIT {

    private final HttpClient client = HttpClient.newHttpClient();
    private int installed;

    @AfterEach
    void nothingRuns() {
        Cluster.isEmpty();
    }

    /** Five a second time: who was removed before comes back in its old place, from its old volume. */
    @Test
    void fromOneToFiveAndBackAndToFiveAgain() throws Exception {
        try (var pods = new Pods(Files.createTempDirectory(Path.of("target").toAbsolutePath(), "scaling"))) {
            upgrade(pods, 1);
            var kept = "/v1/locks/kept/holds/a1";
            long token = answered(pods, "PUT", kept, "{\"ttl\":\"1h\"}").path("fencingToken").asLong();
            var steps = new ArrayList<String>();
            for (int voters : List.of(3, 5, 3, 5)) {
                steps.add(installed + " to " + voters + " in " + upgrade(pods, voters).toMillis() + " ms");
                assertThat(votersOf(pods)).containsExactlyElementsOf(IntStream.range(0, voters)
                        .mapToObj(pod -> "synod-" + pod)
                        .toList());
            }
            assertThat(answered(pods, "GET", "/v1/locks/kept", "").path("fencingToken").asLong()).isEqualTo(token);
            assertThat(pods.run(tested(pods))).contains("lock.granted", "helm-test");
            System.out.println("scaling by decrees held: " + String.join(", ", steps));
        }
    }

    /** What Helm does at an upgrade, in its order: the hook before, the StatefulSet and its members, the hook after. */
    private Duration upgrade(Pods pods, int voters) {
        long start = System.nanoTime();
        var manifests = pods.manifests(Map.of("voters.count", voters, "voters.alone", voters == 1));
        manifests.jobsAt("pre-upgrade").forEach(pods::run);
        pods.follow(manifests.one(StatefulSet.class));
        pods.run(manifests.settling());
        manifests.jobsAt("post-upgrade").forEach(pods::run);
        Cluster.runs(manifests);
        installed = voters;
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static Container tested(Pods pods) {
        return pods.manifests(Map.of("voters.count", 5)).one(Pod.class).getSpec().getContainers().getFirst();
    }

    /** The pods whose nodes vote. */
    private List<String> votersOf(Pods pods) throws Exception {
        return answered(pods, "GET", "/v1/cluster/members", "").path("members").valueStream()
                .filter(member -> member.path("role").asString().equals("voter"))
                .map(member -> member.path("address").asString().replaceAll("\\..*", ""))
                .sorted()
                .toList();
    }

    /** What the first pod says, as soon as it says yes. */
    private JsonNode answered(Pods pods, String method, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(pods.url(0) + path))
                .header("Content-Type", "application/json")
                .timeout(Duration.ofSeconds(10))
                .method(method, BodyPublishers.ofString(body))
                .build();
        while (true) { // the test's own time is the bound
            try {
                var response = client.send(request, BodyHandlers.ofString());
                if (response.statusCode() == 200) {
                    return JsonMapper.shared().readTree(response.body());
                }
            } catch (IOException notYet) {
                // It starts.
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }
}
