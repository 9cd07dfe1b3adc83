package dev.synod.node;

import static dev.synod.api.clock.CausalContext.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.NodeId;
import dev.synod.service.ElectionService;
import dev.synod.service.EventService;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestWaiter.Waited;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream says that there is no news only if its node can know that. */
class IdleStreamTest {

    private static final Duration WITHIN = Duration.ofSeconds(1);

    private final Table table = new Table(3);
    private final Node follower;

    IdleStreamTest() {
        table.advance(Duration.ofSeconds(3));
        follower = table.others(table.president()).getFirst();
    }

    private Waited<?> next(String stream, Runnable meanwhile) {
        var node = new NodeClient(follower);
        var request = new RequestContext(EMPTY, new TableWaiter(table, meanwhile));
        var events = new EventService(node, new FilteredPollTest.UnusedJson(), Optional.empty());
        return stream.equals("topic")
                ? events.next("orders", 0, WITHIN, request)
                : new ElectionService(node).next("reports", 1, WITHIN, request);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "election"})
    void endsIfItsNodeIsCutOff(String stream) {
        var waited = next(stream, () -> table.others(follower).forEach(other -> table.cut(id(follower), id(other))));

        assertThat(waited).isInstanceOf(Waited.Closing.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "election"})
    void goesOnIfThePresidentIsReplaced(String stream) {
        var waited = next(stream, () -> table.kill(id(table.president())));

        assertThat(waited).isEqualTo(new Waited.Answered<>(Optional.empty()));
    }

    private static NodeId id(Node node) {
        return node.status().self();
    }
}
