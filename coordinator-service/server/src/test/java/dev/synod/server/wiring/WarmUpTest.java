package dev.synod.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.json.JsonMapper;

@Timeout(60)
class WarmUpTest {

    private final JsonMapper mapper = new JsonMapper();

    @Test
    void sendsAllRoundsOnAnIdleInstanceHoweverLongItsLedgerIs() {
        assertThat(new WarmUp(mapper, () -> 1_000_000).run()).isEqualTo(WarmUp.ROUNDS);
    }

    @Test
    void stopsOnceTheNodeAppliesManySlots() {
        var slot = new AtomicLong();

        int rounds = new WarmUp(mapper, () -> slot.addAndGet(WarmUp.BUSY_SLOTS / 4)).run();

        assertThat(rounds).isEqualTo(3);
    }

    /** Otherwise the JVM would compile only the code of a president, or only that of a follower. */
    @Test
    void allItsNodesApplyTheCommandsOfEachClient() {
        var cluster = new WarmUpCluster();
        var clients = cluster.nodes().stream().map(node -> new WarmUpClient(node, cluster, mapper)).toList();
        long before = cluster.nodes().stream().mapToLong(node -> node.status().chosenThrough().number()).max()
                .orElseThrow();

        for (int round = 0; round < clients.size(); round++) {
            clients.get(round).send(round);
        }

        int commands = 3 * clients.size(); // acquire, release and publish
        assertThat(cluster.nodes()).hasSize(3).allSatisfy(node ->
                assertThat(node.status().appliedThrough().number()).isGreaterThanOrEqualTo(before + commands));
    }

    /** Otherwise the JVM would compile the code of refusals, and nobody would notice. */
    @Test
    void failsIfARequestIsRefused() {
        var cluster = new WarmUpCluster();
        var node = cluster.nodes().getFirst();
        var client = new WarmUpClient(node, cluster, mapper);
        client.send(0);

        assertThatIllegalStateException().isThrownBy(() -> client.send(0)).withMessageContaining("hold-released");
    }

    @Test
    void givesUpIfNoAnswerComes() {
        var cluster = new WarmUpCluster();

        assertThatIllegalStateException()
                .isThrownBy(() -> cluster.join(new CompletableFuture<>()))
                .withMessageContaining("do not answer");
    }
}
