package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients with small commands take every slot of a cluster with slow links. Does other work get its turn? */
class SaturationTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final Command SMALL = new Command.BreakLock(new LockName("ledger"));

    private final Table table = new Table(3);
    private final SessionId session = table.openSession();
    private final Node president = table.president();
    private final Node follower = table.others(president).getFirst();
    private final List<Clients> load = new ArrayList<>();

    /** Each one sends its command again when it has an answer. */
    private static final class Clients {

        private final Node node;
        private final Command command;
        private int idle;
        private int done;

        Clients(Node node, int count, Command command) {
            this.node = node;
            this.command = command;
            idle = count;
        }

        void send() {
            for (int left = Math.min(idle, 200); left > 0; left--) {
                idle--;
                var unused = node.submit(command, WITHIN).thenAccept(answer -> {
                    idle++;
                    done += answer instanceof Answer.Done ? 1 : 0;
                });
            }
        }
    }

    @BeforeEach
    void saturate() {
        table.advance(Duration.ofSeconds(1));
        table.delay(Duration.ofMillis(75));
        table.all().forEach(node -> {
            table.slowDown(node.status().self(), Duration.ofMillis(5));
            load.add(new Clients(node, 2_000, SMALL));
        });
        happensWithin(Duration.ofMillis(500), () -> false);
    }

    private boolean happensWithin(Duration time, BooleanSupplier condition) {
        for (long left = time.toMillis(); left > 0 && !condition.getAsBoolean(); left--) {
            load.forEach(Clients::send);
            table.advance(Duration.ofMillis(1));
        }
        return condition.getAsBoolean();
    }

    @Test
    void eventsThatAreJustTooLargeToBeSmallArePublished() {
        var data = new EventContent.Json(new byte[1_100]);
        var draft = new EventDraft("placed", Optional.empty(), data, List.of());
        var publishers = new Clients(
                follower, 400, new Command.Publish(session, new TopicName("orders"), List.of(draft), Optional.empty()));
        load.add(publishers);

        assertThat(happensWithin(Duration.ofSeconds(2), () -> publishers.done >= 400)).isTrue();
    }

    @Test
    void anOperatorsRequestIsDecidedAtOnce() {
        for (int round = 0; round < 4; round++) {
            var decision = follower.administer(new AdminRequest.Upgrade(), WITHIN);

            assertThat(happensWithin(Duration.ofMillis(400), decision::isDone)).isTrue();
            assertThat(decision.join()).isInstanceOf(Answer.Done.class);
        }
    }

    @Test
    void aNewMemberThatKeepsUpGetsItsVote() {
        var newcomer = new NodeId(4);
        var unused = president.administer(new AdminRequest.Add(newcomer, "host:7172"), WITHIN);
        table.start(newcomer);

        assertThat(happensWithin(WITHIN, () -> president.status().membership().configuration().isVoter(newcomer)))
                .isTrue();
    }
}
