package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a platform asks of all objects or all pods holds for each, also for jobs, the test and the webhook. */
class PlatformTest {

    private static final String RENDERED = Chart.rendered("everything");
    private static final Manifests RELEASE = Manifests.read(RENDERED);

    @Test
    void eachObjectHasItsNamespaceLabelsAndAnnotations() {
        assertThat(RELEASE.all()).hasSizeGreaterThan(10).allSatisfy(object -> {
            var metadata = object.getMetadata();
            assertThat(metadata.getNamespace())
                    .isEqualTo(object instanceof MutatingWebhookConfiguration ? null : "shop");
            assertThat(metadata.getLabels()).containsEntry("team", "platform");
            assertThat(metadata.getAnnotations()).containsEntry("owner", "platform");
        });
    }

    @Test
    void eachPodIsPlacedAndMarkedLikeTheVoters() {
        assertThat(pods(RELEASE)).hasSize(7).allSatisfy(pod -> {
            assertThat(pod.getMetadata().getLabels())
                    .containsAllEntriesOf(Map.of("tier", "system", "app.kubernetes.io/name", "synod"));
            assertThat(pod.getMetadata().getAnnotations()).containsEntry("scanned", "true");
            assertThat(pod.getSpec().getNodeSelector()).isEqualTo(Map.of("pool", "system"));
            assertThat(pod.getSpec().getTolerations()).hasSize(1);
            assertThat(pod.getSpec().getPriorityClassName()).isEqualTo("high");
            assertThat(pod.getSpec().getContainers().getFirst().getImage()).contains("@sha256:9f86");
        });
    }

    @Test
    void jobsAndTheWebhookMayRunElsewhere() {
        var values = Chart.values("jobs.nodeSelector.pool=batch sidecars.webhook.nodeSelector.pool=edge");

        assertThat(pods(Manifests.read(Chart.rendered("everything", values))))
                .extracting(pod -> pod.getMetadata().getLabels().get("app.kubernetes.io/component") + " "
                        + pod.getSpec().getNodeSelector().get("pool"))
                .containsOnly("voter system", "job batch", "members batch", "backup batch", "webhook edge");
    }

    @Test
    void nothingNamesAUserOrGroupOnOpenShift() {
        assertThat(RENDERED).doesNotContain("10001").contains("runAsNonRoot: true");
        assertThat(Chart.rendered("everything", Map.of("openShift", false))).contains("fsGroup: 10001");
    }

    @Test
    void aVariableReplacesTheChartsOwn() {
        assertThat(RELEASE.settings()).containsEntry("JAVA_OPTS", "-XX:MaxRAMPercentage=40");
    }

    @Test
    void aSidecarKnowsItsCallersAsAVoterDoes() {
        var sidecar = Serialization.unmarshal(Webhook.sidecars(RELEASE).getData().get("second.yaml"), PodSpec.class);
        var ofVoter = RELEASE.voter().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().contains("_SECURITY_"))
                .toList();

        assertThat(ofVoter).hasSize(5).isSubsetOf(sidecar.getInitContainers().getFirst().getEnv());
    }

    @Test
    void aSidecarChecksTokensByTheVotersSettings() {
        var jwt = "settings.spring\\.security\\.oauth2\\.resourceserver\\.jwt\\.";
        var values = Map.of(jwt + "issuer-uri", "https://issuer.example", jwt + "audiences", "other");
        var sidecars = Webhook.sidecars(Manifests.read(Chart.rendered("everything", values)));
        var sidecar = Serialization.unmarshal(sidecars.getData().get("second.yaml"), PodSpec.class);

        assertThat(sidecar.getInitContainers().getFirst().getEnv())
                .filteredOn(variable -> variable.getName().matches(".*_JWT_(ISSUERURI|AUDIENCES)"))
                .extracting(variable -> variable.getValue())
                .containsExactlyInAnyOrder("https://issuer.example", "other");
    }

    private static List<PodTemplateSpec> pods(Manifests release) {
        return release.all().stream().flatMap(PlatformTest::podOf).toList();
    }

    private static Stream<PodTemplateSpec> podOf(HasMetadata object) {
        return switch (object) {
            case StatefulSet set -> Stream.of(set.getSpec().getTemplate());
            case Deployment deployment -> Stream.of(deployment.getSpec().getTemplate());
            case Job job -> Stream.of(job.getSpec().getTemplate());
            case CronJob job -> Stream.of(job.getSpec().getJobTemplate().getSpec().getTemplate());
            case Pod pod -> Stream.of(new PodTemplateSpec(pod.getMetadata(), pod.getSpec()));
            default -> Stream.empty();
        };
    }
}
