package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lamport times that clients tell: believed as far as the cluster itself has counted, and no further. */
class ToldTimesTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    private final Table table = new Table(3);

    @ParameterizedTest
    @ValueSource(longs = {1_000_000, (1L << 53) - 1, 1L << 53, Long.MAX_VALUE})
    void beyondAllThatHappenedCountAsTheHighestKnown(long told) {
        for (int node = 1; node <= 3; node++) { // one of them presides, the others pass the command on
            long before = lamport(publish(node, open(node), CausalContext.EMPTY));

            StampedEvent event = publish(node, open(node), CausalContext.parse("lamport=" + told));

            assertThat(lamport(event)).isGreaterThan(before).isLessThan(before + 10);
        }
    }

    @Test
    void thatANodeHasToldAreBelievedByEachOther() {
        var known = CausalContext.EMPTY;
        for (int round = 0; round < 30; round++) {
            int node = 1 + round % 3;
            StampedEvent event =
                    publish(node, open(node), new CausalContext(known.lamport(), CausalContext.EMPTY.vector()));

            assertThat(event.stamp().lamport()).isGreaterThan(known.lamport());
            known = event.stamp().context();
        }
    }

    private static long lamport(StampedEvent event) {
        return event.stamp().lamport().time();
    }

    private Outcome submit(int node, Command command) {
        return table.wait(table.node(node).submit(command, WITHIN)) instanceof Answer.Done<Outcome> done
                ? done.value()
                : fail(command + " was not done");
    }

    private SessionId open(int node) {
        var opening = new Command.OpenSession(new ProcessName("a"), Duration.ofHours(1), Map.of(), Optional.empty());
        return submit(node, opening) instanceof Outcome.SessionOpened(var opened) ? opened.id() : fail("no session");
    }

    private StampedEvent publish(int node, SessionId session, CausalContext told) {
        var draft = new EventDraft("a", Optional.empty(), EventContent.Json.of("{}"), List.of());
        var publish = new Command.Publish(session, new TopicName("t"), List.of(draft), Optional.empty());
        var outcome = submit(node, new Command.WithContext(told, publish));
        return outcome instanceof Outcome.Published(var events) ? events.getFirst() : fail(outcome.toString());
    }
}
