package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import io.fabric8.certmanager.api.model.v1.Certificate;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What pods get by the chart's webhook, asked as the API server asks it, and by the chart's template. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Tag("long")
@Tag("headline")
class SidecarsIT {

    private static final String INIT_CONTAINERS = "object/spec/initContainers";
    private static final String SIDECARS = "sidecars.enabled=true sidecars.namespaces[0]=shop";
    private static final Pattern TEMPLATE = Pattern.compile("(?s)```yaml\n(\\{\\{- \\$synod .*?)```");

    private Webhook webhook;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        webhook = Webhook.start(directory, Manifests.read(Chart.rendered("sidecars")));
    }

    @AfterAll
    void end() {
        webhook.close();
    }

    @Test
    void aPodOfADeploymentGetsWhatTheChartsTemplateSays(@TempDir Path chart) throws Exception {
        var before = Webhook.pod(Webhook.review()).getSpec();
        var byWebhook = spec(Webhook.review());
        var byTemplate = asTheDocumentationShows(chart);

        assertThat(byWebhook.getInitContainers()).hasSize(1).isEqualTo(byTemplate.getInitContainers());
        assertThat(byWebhook.getVolumes())
                .hasSize(4)
                .containsAll(byTemplate.getVolumes())
                .containsAll(before.getVolumes());
        var till = byWebhook.getContainers().getFirst();
        assertThat(till.getEnv()).hasSize(2).isEqualTo(byTemplate.getContainers().getFirst().getEnv());
        till.setEnv(List.of());
        assertThat(byWebhook.getContainers()).isEqualTo(before.getContainers());
    }

    /** The snippet of docs/kubernetes.md, in a chart that depends on this one. */
    private static PodSpec asTheDocumentationShows(Path chart) throws IOException {
        var snippet = TEMPLATE.matcher(Chart.text(Path.of("..", "docs", "kubernetes.md")));
        assertThat(snippet.find()).isTrue();
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}\n");
        Files.writeString(Files.createDirectory(chart.resolve("templates")).resolve("till.yaml"), snippet.group(1));
        Files.createDirectory(chart.resolve("charts"));
        new Helm(Chart.FOLDER).packageIt().withDestination(chart.resolve("charts")).call();
        Files.writeString(
                chart.resolve("values.yaml"), "synod:\n" + Chart.text(Chart.valuesOf("sidecars")).indent(2));
        var release = new Helm(chart)
                .template()
                .withName("synod")
                .withNamespace("shop")
                .set("synod.sidecars.enabled", false)
                .call();
        return Manifests.read(release).deployment("till").getSpec().getTemplate().getSpec();
    }

    @Test
    void itStartsBeforeOtherInitContainersWhichMayAskIt() throws Exception {
        var spec = spec(Webhook.review(INIT_CONTAINERS, "[{\"name\":\"migrate\",\"image\":\"example/till:1.0\"}]"));

        assertThat(spec.getInitContainers()).extracting(Container::getName).containsExactly("synod", "migrate");
        assertThat(spec.getInitContainers().getFirst().getRestartPolicy()).isEqualTo("Always");
        assertThat(spec.getInitContainers().getLast().getEnv()).isEqualTo(spec.getContainers().getFirst().getEnv());
    }

    @Test
    void askedAgainItChangesNothing() throws Exception {
        var injected = webhook.applied(Webhook.review());

        assertThat(webhook.ask(injected).has("patch")).isFalse();
        assertThat(webhook.ask(injected).has("warnings")).isFalse();
    }

    @Test
    void askedWhatItWouldDoItSaysTheSame() throws Exception {
        assertThat(webhook.ask(Webhook.review("dryRun", "true"))).isEqualTo(webhook.ask(Webhook.review()));
    }

    @Test
    void whatAContainerSetsItselfStays() throws Exception {
        var own = "[{\"name\":\"SYNOD_CLIENT_PROCESS\",\"value\":\"till-1\"}]";
        var spec = spec(Webhook.review("object/spec/containers/0/env", own));

        assertThat(variables(spec.getContainers().getFirst()))
                .containsEntry("SYNOD_CLIENT_PROCESS", "till-1")
                .containsEntry("SYNOD_CLIENT_ENDPOINTS", "http://localhost:7171")
                .hasSize(2);
    }

    @Test
    void annotationsChangeWhatItIsGiven() throws Exception {
        var spec = spec(Webhook.review("object/metadata/annotations", """
                {"synod.dev/cluster": "shop.orders", "synod.dev/port": "7271", "synod.dev/memory": "256Mi"}"""));
        var sidecar = spec.getInitContainers().getFirst();

        assertThat(variables(sidecar))
                .containsEntry("SYNOD_CLUSTER_ID", "shop.orders")
                .containsEntry("SYNOD_CLUSTER_MEMBERS", "1=orders-synod-0.orders-synod-peers.shop.svc:7172")
                .containsEntry("SERVER_PORT", "7271");
        assertThat(variables(spec.getContainers().getFirst()))
                .containsEntry("SYNOD_CLIENT_ENDPOINTS", "http://localhost:7271");
        assertThat(sidecar.getResources().getLimits()).containsEntry("memory", new Quantity("256Mi"));
        assertThat(sidecar.getResources().getRequests())
                .containsEntry("memory", new Quantity("256Mi"))
                .containsEntry("cpu", new Quantity("50m"));
    }

    /** The API server refuses containers that ask for more than their pod has. */
    @Test
    void aPodWithResourcesOfItsOwnSharesThem() throws Exception {
        var spec = spec(Webhook.review("object/spec/resources", "{\"requests\":{\"memory\":\"512Mi\"}}"));

        assertThat(spec.getInitContainers().getFirst().getResources()).isNull();
    }

    @Test
    void aPodWithoutTheLabelStaysAsItIs() throws Exception {
        var response = webhook.ask(Webhook.review("object/metadata/labels", "{\"app\":\"till\"}"));

        assertThat(response.has("patch") || response.has("warnings")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            object/spec/hostNetwork       | true                              | uses its host's network
            object/spec/os                | {"name":"windows"}                | for Windows
            object/spec/containers/0/name | "synod"                           | Rename it
            object/spec/containers        | {"till":{}}                       | does not know the form of its spec
            object/spec/volumes           | ["data"]                          | does not know the form of its spec
            object/metadata/annotations   | {"synod.dev/cluster":"../tls"}    | [shop.orders, shop.synod]
            object/metadata/annotations   | {"synod.dev/port":"http"}         | write a port number
            object/metadata/annotations   | {"synod.dev/memory":"much"}       | write for example 256Mi
            object/metadata/annotations   | {"synod.dev/memory":"512m"}       | write for example 256Mi
            object/metadata/annotations   | {"synod.dev/memory":"512"}        | write for example 256Mi
            object/metadata/annotations   | {"synod.dev/memory":"1Mi"}        | write for example 256Mi
            object/metadata/annotations   | {"synod.dev/cpu":"1Gi"}           | write for example 100m
            object/metadata/annotations   | {"synod.dev/port":"71710"}        | write a port number
            object/metadata/annotations   | {"synod.dev/port":"7173"}         | write a port number
            object/metadata/annotations   | {"synod.dev/port":"80"}           | write a port number
            object/metadata/annotations   | {"synod.dev/port":"1\\nforged"}    | is '1 forged'
            object/spec/containers/0/ports | [{"containerPort":7171}]         | another one with synod.dev/port
            object/spec/containers/0/ports | [{"containerPort":7173}]         | Move the application's port
            object/spec/initContainers    | [{"ports":[{"containerPort":7171}]}] | another one with synod.dev/port
            operation                     | "UPDATE"                          | only a new pod
            kind                          | {"version":"v1","kind":"Service"} | only a new pod
            """)
    void whoCannotHaveOneIsAdmittedWithAWarning(String place, String value, String why) throws Exception {
        var response = webhook.ask(Webhook.review(place, value));

        assertThat(response.has("patch")).isFalse();
        assertThat(response.path("warnings").path(0).asString()).startsWith("synod: no sidecar").contains(why);
    }

    @Test
    void aWebhookWithAGivenCertificateNeedsNoCertManager() {
        var values = Chart.values(SIDECARS + " sidecars.webhook.secret=given sidecars.webhook.authority=signed");
        var release = Manifests.read(Chart.rendered("three-voters", values));

        var asked = release.one(MutatingWebhookConfiguration.class).getWebhooks().getFirst().getClientConfig();
        assertThat(Base64.getDecoder().decode(asked.getCaBundle())).asString().isEqualTo("signed");
        assertThat(release.of(Certificate.class)).isEmpty();
    }

    /** Or an outage of the cluster would keep applications from starting. */
    @Test
    void itAnswersItsProbesWhileTheClusterIsAway() throws Exception {
        var release = Manifests.read(Chart.rendered("three-voters", Chart.values(SIDECARS)));
        var sidecar = Webhook.sidecars(release).getData().get("shop.synod.yaml");
        var container = Serialization.unmarshal(sidecar, PodSpec.class).getInitContainers().getFirst();
        var server = Server.prepared(container.getArgs().toArray(String[]::new));
        server.environment().putAll(variables(container));
        try (var api = new ServerSocket(0); var health = new ServerSocket(0)) {
            server.environment().put("SERVER_PORT", "" + api.getLocalPort());
            server.environment().put("MANAGEMENT_SERVER_PORT", "" + health.getLocalPort());
        }
        var process = server.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try {
            var port = server.environment().get("MANAGEMENT_SERVER_PORT");
            var probe = URI.create("http://localhost:" + port + container.getStartupProbe().getHttpGet().getPath());
            while (!isUp(probe)) {
                assertThat(process.waitFor(200, TimeUnit.MILLISECONDS)).as("it ended").isFalse();
            }
        } finally {
            process.destroy();
        }
    }

    private static boolean isUp(URI probe) throws InterruptedException {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(probe).build(), BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        }
    }

    private PodSpec spec(JsonNode review) throws Exception {
        return Webhook.pod(webhook.applied(review)).getSpec();
    }

    private static Map<String, String> variables(Container container) {
        return container.getEnv().stream()
                .filter(variable -> variable.getValue() != null)
                .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }
}
