package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the chart installs for each way to run a cluster. With {@code -Dsynod.write=true} the golden files are written.
 */
class ScenariosTest {

    private static final Program HELM = new Program("helm");
    private static final Path GOLDEN = Path.of("src", "test", "golden");

    @Test
    void theChartPassesHelmsOwnLint() {
        var result = new Helm(Chart.FOLDER).lint().strict().call();

        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("dev.synod.helm.Chart#scenarios")
    void eachIsAsReviewedAndUnderstoodByKubernetes(String scenario) {
        var golden = GOLDEN.resolve(scenario + ".yaml");
        var rendered = Chart.rendered(scenario);
        if (Chart.WRITES) {
            Chart.write(golden, rendered);
        }

        assertThat(Manifests.read(rendered).byName()).containsKeys("StatefulSet/synod", "Service/synod-peers");
        assertThat(rendered)
                .as("differs from %s: mvn -pl helm test -Dsynod.write=true writes it, for a review", golden)
                .isEqualTo(Chart.text(golden));
    }

    /** YAML reads such a name as a truth value, and Kubernetes refuses that as a label. */
    @Test
    void aReleaseMayBeNamedLikeATruthValue() {
        assertThat(Chart.renderedAs("on", "five-voters-secured"))
                .contains("instance: \"on\"")
                .doesNotContain("instance: on");
    }

    /** With less than 256 MB, no pod's sidecar could start once the state was large. */
    @Test
    void aSidecarHasHeapForTheLargestState() {
        assertThat(Webhook.sidecars(Manifests.read(Chart.rendered("sidecars"))).getData().values())
                .isNotEmpty()
                .allSatisfy(sidecar -> assertThat(sidecar)
                        .containsIgnoringWhitespaces("MaxRAMPercentage=50", "limits: memory: 512Mi"));
    }

    /** A pod of another namespace could copy the sidecar by hand, and set the label. */
    @Test
    void onlyTheNamespacesThatMayHaveSidecarsReachThePortOfPeers() {
        var rendered = Chart.rendered("five-voters-secured", Map.of("sidecars.namespaces[0]", "till"));

        assertThat(Manifests.read(rendered).one(NetworkPolicy.class).getSpec().getIngress())
                .filteredOn(rule -> "peers".equals(rule.getPorts().getFirst().getPort().getStrVal()))
                .flatExtracting(NetworkPolicyIngressRule::getFrom)
                .filteredOn(peer -> peer.getNamespaceSelector() != null)
                .extracting(peer -> peer.getNamespaceSelector().getMatchExpressions().getFirst().getValues())
                .containsExactly(List.of("till"));
    }

    /** Another renderer, where a machine has one: the chart must look the same to both. */
    @ParameterizedTest
    @MethodSource("dev.synod.helm.Chart#scenarios")
    void theHelmOfThisMachineRendersAndLintsTheSame(String scenario) throws IOException, InterruptedException {
        var values = "--values=" + Chart.valuesOf(scenario);
        var rendered = HELM.run("template", "synod", Chart.FOLDER.toString(), "--namespace=shop", values);

        assertThat(HELM.run("lint", "--strict", Chart.FOLDER.toString(), values)).contains("0 chart(s) failed");
        var expected = Manifests.read(Chart.rendered(scenario)).byName();
        assertThat(Manifests.read(rendered).byName()).containsOnlyKeys(expected.keySet()).isEqualTo(expected);
    }

    /** That the reading is strict is shown by what it refuses. */
    @Test
    void aWrongFieldTypeOrKindIsNotUnderstood() {
        var right = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {clusterIP: None}\n";

        assertThat(Manifests.read(right).one(Service.class).getSpec().getClusterIP()).isEqualTo("None");
        Map.of("clusterIP", "clusterIp", "{clusterIP: None}", "{ports: 1}", "Service", "Servant")
                .forEach((word, wrong) -> assertThatThrownBy(() -> Manifests.read(right.replace(word, wrong)))
                        .isInstanceOf(RuntimeException.class));
    }
}
