package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member joins through a link of 2 MB a second while a client writes 1.7 MB a second. Only the president can slow the
 * client down. With another source, each snapshot is replaced before it has arrived.
 */
class JoinDuringWritesTest {

    private static final NodeId MEMBER = new NodeId(4);
    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Duration BETWEEN_WRITES = Duration.ofMillis(60);

    private final Table table = new Table(3, 3, LargeEvents.snapshotAfter(1 << 20));
    private final SessionId session = table.openSession();
    private final Node president = table.president();

    @ParameterizedTest
    @ValueSource(ints = {4_000, 4_037, 4_074, 4_111})
    void itCatchesUp(int millisBeforeTheJoin) {
        for (int topic = 0; topic < 6; topic++) {
            assertThat(table.wait(publish("f" + topic, 5))).isInstanceOf(Answer.Done.class);
        }
        table.advance(Duration.ofMillis(millisBeforeTheJoin));
        table.delay(Duration.ofMillis(2));
        var added = president.administer(new AdminRequest.Add(MEMBER, "host:7172"), WITHIN);
        assertThat(table.wait(added)).isInstanceOf(Answer.Done.class);
        table.narrow(MEMBER, 2_000_000);

        table.start(MEMBER);

        assertThat(timeToCatchUp()).isLessThan(WITHIN);
    }

    /** Gives up after 25 s. */
    private Duration timeToCatchUp() {
        var time = Duration.ZERO;
        var write = publish("f0", 1);
        while (applied(table.node(MEMBER.number())) + 3 < applied(president) && time.toSeconds() < 25) {
            write = write.isDone() ? publish("f0", 1) : write;
            table.advance(BETWEEN_WRITES);
            time = time.plus(BETWEEN_WRITES);
        }
        return time;
    }

    private static long applied(Node node) {
        return node.status().appliedThrough().number();
    }

    private CompletableFuture<Answer<Outcome>> publish(String topic, int events) {
        return LargeEvents.publish(president, session, topic, events);
    }
}
