package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A sidecar once had its state in memory three times, so 24 MB of events ended it in a container of 192 MB. */
@Timeout(300)
@Tag("long")
class SidecarMemoryIT {

    @Test
    void aSmallHeapHoldsAllEventsThatTheClusterKeeps() {
        try (var cluster = new ClusterOfProcesses("sidecar-memory", 3)) {
            cluster.start();
            var sidecar = cluster.add(9, "--synod.node.role=observer", "--synod.cluster.members=" + cluster.members());
            sidecar.runThisRelease(List.of("-Xmx96m", "-XX:+ExitOnOutOfMemoryError"));
            sidecar.start().awaitReady(ClusterOfProcesses.START);
            var session = sidecar.post("/v1/sessions", "{\"process\":\"till\",\"ttl\":\"10m\"}").text("id");
            var event = "{\"session\":\"%s\",\"type\":\"sold\",\"data\":\"%s\"}".formatted(session, "x".repeat(60_000));

            for (int i = 0; i < 1_200; i++) {
                assertThat(sidecar.post("/v1/topics/sales-" + i % 8 + "/events", event).status()).isEqualTo(201);
            }
        }
    }
}
