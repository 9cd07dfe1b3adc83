package dev.synod.helm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRule;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRuleSpec;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The alerts and the dashboard, files that docker-compose.yml uses too, as an operator and Grafana find them. */
class MetricsTest {

    private final Manifests manifests = Manifests.read(
            Chart.rendered("five-voters-secured", Map.of("metrics.alerts", true, "metrics.dashboard", true)));

    @Test
    void theAlertsAreTheFiles() {
        var file = Chart.text(Chart.FOLDER.resolve("alerts/synod.yaml"));
        var rule = manifests.one(PrometheusRule.class);

        assertThat(rule.getMetadata().getLabels()).containsEntry("release", "prometheus");
        assertThat(rule.getSpec()).isEqualTo(new YAMLMapper().readValue(file, PrometheusRuleSpec.class));
        assertThat(rule.getSpec().getGroups()).isNotEmpty();
    }

    @Test
    void theDashboardIsTheFile() {
        var file = Chart.text(Chart.FOLDER.resolve("dashboards/synod.json"));
        var dashboard = (ConfigMap) requireNonNull(manifests.byName().get("ConfigMap/synod-dashboard"));

        assertThat(dashboard.getMetadata().getLabels()).containsEntry("grafana_dashboard", "1");
        assertThat(dashboard.getData().get("synod.json")).isEqualToIgnoringWhitespace(file).contains("synod_");
    }
}
