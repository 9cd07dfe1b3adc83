package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of the number of voters, as the chart renders it for a cluster that runs. */
class ScalingTest {

    @AfterEach
    void nothingRuns() {
        Cluster.isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"three-voters", "five-voters-secured", "database-journal"})
    void noPodStartsAgainSinceOthersComeOrGo(String scenario) {
        var three = Manifests.read(Chart.rendered(scenario, count(3)));
        Cluster.runs(three);

        assertThat(Manifests.read(Chart.rendered(scenario, count(5))).voter()).isEqualTo(three.voter());
        assertThat(Manifests.read(Chart.rendered(scenario, count(1))).voter()).isEqualTo(three.voter());
    }

    /** Otherwise the first pod would found a second cluster when it has lost its disk. */
    @Test
    void onlyAClusterThatNeverHadMoreVotersIsAskedToFoundAlone() {
        assertThat(upgraded(1).settings()).containsEntry("SYNOD_CLUSTER_ALONE", "true");

        for (int voters : List.of(3, 1)) {
            var settings = upgraded(voters).settings();
            assertThat(settings).doesNotContainKey("SYNOD_CLUSTER_ALONE");
            assertThat(settings.get("SYNOD_CLUSTER_MEMBERS")).contains("1=synod-0.", "2=synod-1.", "3=synod-2.");
        }
    }

    @Test
    void whoLeavesIsRemovedBeforeItsPodEnds() {
        upgraded(5);
        var shrinking = upgraded(3);

        assertThat(verbs(shrinking, "pre-upgrade")).containsExactly("check 0 1 2", "settle --if-surplus 0 1 2");
        assertThat(verbs(shrinking, "pre-rollback")).containsExactly("settle --if-surplus 0 1 2");
    }

    /** A new pod is ready only when it votes, and Helm runs the hooks after an upgrade only when all are ready. */
    @Test
    void whoComesIsAddedByAPodThatIsNoHook() {
        upgraded(3);
        var growing = upgraded(5);

        assertThat(verbs(growing, "pre-upgrade")).first().isEqualTo("check 0 1 2");
        assertThat(verb(growing.settling())).isEqualTo("settle 0 1 2 3 4");
        assertThat(verbs(growing, "post-upgrade")).containsExactly("check --only 0 1 2 3 4");
        assertThat(growing.voter().getContainers().getFirst().getReadinessProbe().getHttpGet().getPath())
                .isEqualTo("/actuator/health/voting");
    }

    @Test
    void anInstallSettlesTheMembersOfOldVolumes() {
        upgraded(5);
        Cluster.isUninstalled();
        var install = upgraded(3);

        assertThat(verb(install.settling())).isEqualTo("settle 0 1 2");
        assertThat(verbs(install, "post-install")).containsExactly("check --only 0 1 2");
    }

    /** Kubernetes refuses to change a job. And Argo CD runs the hook before an upgrade also before an install. */
    @Test
    void renderedTemplatesCanBeAppliedOverEachOther() {
        var three = Manifests.read(Chart.rendered("three-voters"));
        var five = Manifests.read(Chart.rendered("three-voters", count(5)));

        assertThat(three.byName().keySet())
                .filteredOn(name -> name.startsWith("Job/"))
                .isNotEmpty()
                .doesNotContainAnyElementsOf(five.byName().keySet());
        assertThat(verbs(three, "pre-upgrade")).isEmpty();
        assertThat(verbs(Manifests.read(Chart.rendered("three-voters", Map.of("voters.before", 5))), "pre-upgrade"))
                .contains("settle --if-surplus 0 1 2");
    }

    /** After a hook has failed, Helm cannot roll back to an object that is there and that the upgrade did not have. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void anUpgradeKeepsTheNamesOfAllButItsHooks(int voters) {
        var before = upgraded(3).byName().values().stream()
                .filter(object -> !object.getMetadata().getAnnotations().containsKey("helm.sh/hook"))
                .map(object -> object.getKind() + "/" + object.getMetadata().getName());

        assertThat(upgraded(voters).byName().keySet()).containsAll(before.toList());
    }

    /** Zero pods are a pause: nobody is removed, no volume goes, and the members are the same afterwards. */
    @Test
    void aStoppedClusterKeepsItsMembersAndVolumes() {
        upgraded(3);
        var manifests = Manifests.read(Chart.rendered("three-voters", Map.of("voters.stopped", true)));
        var stopped = manifests.one(StatefulSet.class).getSpec();

        assertThat(stopped.getReplicas()).isZero();
        assertThat(stopped.getPersistentVolumeClaimRetentionPolicy().getWhenScaled()).isEqualTo("Retain");
        assertThat(manifests.of(Job.class)).isEmpty();
        assertThat(manifests.deployment("synod-members").getSpec().getReplicas()).isZero();
        Cluster.runs(manifests);
        assertThat(verbs(upgraded(3), "pre-upgrade")).isEmpty();
    }

    private static Map<String, ?> count(int voters) {
        return Map.of("voters.count", voters, "voters.alone", true);
    }

    private static Manifests upgraded(int voters) {
        var release = Manifests.read(Chart.rendered("three-voters", count(voters)));
        Cluster.runs(release);
        return release;
    }

    private static List<String> verbs(Manifests release, String moment) {
        return release.jobsAt(moment).stream().map(ScalingTest::verb).toList();
    }

    /** Without the time limit, and with the numbers of pods for their addresses. */
    private static String verb(Container container) {
        return String.join(" ", container.getArgs())
                .replaceAll("^members | --within=\\w+|synod-(?=\\d)|\\.synod-peers\\.shop\\.svc:7172", "");
    }
}
