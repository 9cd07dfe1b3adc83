package dev.synod.helm;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * As much of a Kubernetes cluster as Helm asks while it renders: what it has of the release. Helm finds it by
 * KUBECONFIG, and so never a cluster of the person who runs the tests.
 */
final class Cluster {

    private static final Map<String, String> KINDS = Map.of(
            "/apis/apps/v1", kinds("apps/v1", "StatefulSet"),
            "/api/v1", kinds("v1", "Pod", "ConfigMap", "PersistentVolumeClaim"));
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final String NOT_FOUND =
            """
            {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404}
            """;

    private static final Cluster ONLY = new Cluster();

    private final Path config = config();

    /** By the end of their paths, such as {@code pods/synod-0}. */
    private final Map<String, String> objects = new ConcurrentHashMap<>();

    private Cluster() {
        try {
            var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", this::answer);
            server.start();
            Files.writeString(
                    config,
                    """
                    apiVersion: v1
                    kind: Config
                    current-context: test
                    contexts: [{name: test, context: {cluster: test, user: test}}]
                    clusters: [{name: test, cluster: {server: "http://localhost:%d"}}]
                    users: [{name: test, user: {}}]
                    """
                            .formatted(server.getAddress().getPort()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes sure that Helm finds it, and no other. */
    static void isThere() {
        if (!Files.exists(ONLY.config)) {
            throw new IllegalStateException(ONLY.config + " is gone, by which Helm finds the cluster of these tests");
        }
    }

    /** Nothing runs there yet. */
    static void isEmpty() {
        ONLY.objects.clear();
    }

    /** Takes what the chart renders for this cluster, as {@code helm upgrade --install} does. All voters vote then. */
    static void installs(String scenario, Map<String, ?> values) {
        runs(Manifests.read(Chart.rendered(scenario, values)));
    }

    static void runs(Manifests release) {
        isUninstalled();
        var set = release.one(StatefulSet.class);
        has(set);
        release.of(ConfigMap.class).forEach(Cluster::has);
        for (int number = 0; number < set.getSpec().getReplicas(); number++) {
            var pod = new Pod();
            pod.setMetadata(new ObjectMetaBuilder().withName("synod-" + number).build());
            pod.setSpec(set.getSpec().getTemplate().getSpec());
            pod.setStatus(new PodStatusBuilder()
                    .addNewCondition().withType("Ready").withStatus("True").endCondition()
                    .build());
            has(pod);
            var claim = new PersistentVolumeClaim();
            claim.setMetadata(new ObjectMetaBuilder().withName("data-synod-" + number).build());
            has(claim);
        }
    }

    static void doesNotVote(int pod) {
        ONLY.objects.computeIfPresent("pods/synod-" + pod, (path, json) -> json.replace("\"True\"", "\"False\""));
    }

    /** The claims and the ConfigMaps stay. */
    static void isUninstalled() {
        loses("statefulsets");
        loses("pods");
    }

    /** Deletes the objects whose paths begin like this, such as {@code pods} or {@code pods/synod-0}. */
    static void loses(String beginning) {
        ONLY.objects.keySet().removeIf(path -> path.startsWith(beginning));
    }

    private static void has(HasMetadata object) {
        ONLY.objects.put(plural(object.getKind()) + "/" + object.getMetadata().getName(), JSON.asJson(object));
    }

    private static String plural(String kind) {
        return kind.toLowerCase(Locale.ROOT) + "s";
    }

    private static String kinds(String version, String... kinds) {
        var resources = Stream.of(kinds).map(kind -> Map.of("name", plural(kind), "kind", kind, "namespaced", true));
        return JsonMapper.shared().writeValueAsString(
                Map.of("kind", "APIResourceList", "groupVersion", version, "resources", resources.toList()));
    }

    /** The file is written here, so it must be nobody's own. */
    private static Path config() {
        var config = Path.of(Optional.ofNullable(System.getenv("KUBECONFIG")).orElse(""));
        if (!config.endsWith(Path.of("target", "kubeconfig"))) {
            throw new IllegalStateException("KUBECONFIG is '" + config + "': run these tests by Maven, which sets it");
        }
        return config;
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            var asked = exchange.getRequestURI().getPath();
            var found = Optional.ofNullable(KINDS.getOrDefault(asked, objects.get(asked.replaceFirst(".*/shop/", ""))));
            var body = found.orElse(NOT_FOUND).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(found.isPresent() ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
