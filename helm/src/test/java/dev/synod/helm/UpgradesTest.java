package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What would cost a running cluster its quorum or its data is refused with steps, and these steps are allowed. */
class UpgradesTest {

    @AfterEach
    void nothingRuns() {
        Cluster.isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void noVoterIsRestartedWhileAnotherIsAway(int pod) {
        Cluster.installs("three-voters", Map.of());
        Cluster.doesNotVote(pod);
        isRefused("", "synod-" + pod + " does not vote", "--set voters.repair=true", "delete pod synod-" + pod);
        Cluster.loses("pods/synod-" + pod);
        isRefused("", "synod-" + pod + " does not vote");

        var repair = rendered("voters.repair=true");
        assertThat(repair.one(StatefulSet.class).getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
        assertThat(repair.jobsAt("pre-upgrade")).isEmpty();
        assertThat(repair.jobsAt("post-upgrade")).isEmpty();
    }

    /** Kubernetes replaces that pod first, and waits for it. */
    @Test
    void anUpgradeThatHangsAtTheLastPodMayBeCorrected() {
        Cluster.installs("three-voters", Map.of());
        Cluster.doesNotVote(2);

        assertThat(rendered("").jobsAt("pre-upgrade").getFirst().getArgs())
                .anyMatch(word -> word.startsWith("synod-1."))
                .noneMatch(word -> word.startsWith("synod-2."));
    }

    /** As after an install with a wrong image: the last pod would be replaced, and wait for the others for ever. */
    @Test
    void anUpgradeWhileNoPodVotesIsARepair() {
        Cluster.installs("three-voters", Map.of());
        IntStream.range(0, 3).forEach(Cluster::doesNotVote);

        isRefused("", "--set voters.repair=true", "delete pod synod-0 synod-1 synod-2");
        assertThat(rendered("voters.repair=true").jobsAt("pre-upgrade")).isEmpty();
        Cluster.loses("pods");
        assertThat(rendered("").jobsAt("pre-upgrade")).isEmpty();
    }

    @Test
    void aVoterWithoutAJournalKeepsItsClusterId() {
        var values = "voters.count=1 voters.alone=true storage.journal=none storage.mayBeLost=true clusterId=mine";
        Cluster.runs(rendered(values));
        Cluster.doesNotVote(0);

        assertThat(rendered(values).settings()).containsEntry("SYNOD_CLUSTER_ID", "mine");
    }

    /** With --reuse-values, the defaults are those of the chart that was installed. */
    @Test
    void valuesOfTheFirstChartAreRefusedWithTheRightOption() throws Exception {
        var command = "template synod --set=security.open=true,jobs=null,backup=null,restore=null";

        assertThat(new Program("helm").refusal(command.split(" "))).contains("Use --reset-then-reuse-values");
    }

    @Test
    void onlyThoseThatLeaveMayBeAwayWhenItShrinks() {
        Cluster.installs("three-voters", Map.of("voters.count", 5));
        Cluster.doesNotVote(3);
        assertThat(rendered("").of(Job.class)).isNotEmpty();
        Cluster.doesNotVote(2);
        isRefused("", "synod-2 does not vote");
    }

    @Test
    void tlsChangesOnlyWhileAllVotersAreStopped() {
        var tls = "tls.source=secrets tls.apiSecret=a tls.peerSecrets=b";
        Cluster.installs("three-voters", Map.of());
        isRefused(tls, "from none to secrets", "--set voters.stopped=true");

        Cluster.runs(rendered(tls + " voters.stopped=true"));
        Cluster.runs(rendered(tls));
        isRefused("", "from secrets to none");
        isRefused("tls.source=cert-manager tls.issuer.name=a", "from secrets to cert-manager");
    }

    @Test
    void volumesChangeWithoutTheStatefulSet() {
        Cluster.installs("three-voters", Map.of("voters.count", 5));
        isRefused("storage.size=16Gi", "from 8Gi to 16Gi", "patch pvc data-synod-N", "--cascade=orphan");
        isRefused("storage.className=fast", "storage.className changes", "of one voter at a time");

        Cluster.loses("statefulsets");
        assertThat(rendered("storage.size=16Gi").jobsAt("pre-upgrade")).hasSize(2);
    }

    @Test
    void theDataDecidesAboutTheIdAndTheJournal() {
        Cluster.installs("three-voters", Map.of("clusterId", "second"));
        Cluster.isUninstalled();

        assertThat(rendered("").settings()).containsEntry("SYNOD_CLUSTER_ID", "second");
        isRefused("clusterId=third", "is of the cluster second", "Leave clusterId out");
        isRefused("storage.journal=database storage.database.url=a storage.database.secret=b", "forget all their");
        isRefused("voters.count=1 voters.alone=true", "would be no majority", "Install with voters.count=3");

        Cluster.loses("persistentvolumeclaims");
        assertThat(rendered("voters.count=1 voters.alone=true").settings())
                .containsEntry("SYNOD_CLUSTER_ID", "shop.synod")
                .containsKey("SYNOD_CLUSTER_ALONE");
    }

    @Test
    void aRestoreNeedsEmptyVolumesAndItsValuesMayStay() {
        var restore = "clusterId=second restore.claim=backups restore.file=monday";
        Cluster.installs("three-voters", Map.of());
        isRefused(restore, "has data here", "delete the claims");

        Cluster.isUninstalled();
        Cluster.loses("persistentvolumeclaims");
        Cluster.runs(rendered(restore));

        assertThat(rendered(restore).voter().getInitContainers().getFirst().getArgs()).contains("--cluster-id=second");
        assertThat(rendered("").voter().getInitContainers()).isEmpty();
        isRefused(restore.replace("monday", "tuesday"), "has data here");
    }

    private static Manifests rendered(String values) {
        return Manifests.read(Chart.rendered("three-voters", Chart.values(values)));
    }

    private static void isRefused(String values, String... words) {
        assertThatThrownBy(() -> rendered(values)).message().contains(words);
    }
}
