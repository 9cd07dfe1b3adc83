package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many large commands at once: no message about them may be larger than the transport takes. */
class LargeCommandsTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);
    private static final int MANY = 40;

    private final Table table = new Table(3);

    @Test
    void inFlightWhenThePresidentDiesDoNotKeepTheOthersFromElectingAnother() {
        var session = table.openSession();
        var president = table.president();
        var others = table.others(president);
        others.forEach(node -> table.silence(node.status().self()));
        submit(president, session);
        table.settle();
        table.kill(president.status().self());
        others.forEach(node -> table.letSpeak(node.status().self()));

        assertThat(table.wait(others.getFirst().submit(small(), WITHIN))).isInstanceOf(Answer.Done.class);
    }

    @Test
    void areDoneOrRefusedAfterThePresidentWasCutOffForAMoment() {
        var session = table.openSession();
        var president = table.president();

        assertDoneOrRefused(publishedThrough(president, session));
    }

    @Test
    void areDoneOrRefusedAfterTheNodeThatPassesThemOnWasCutOffForAMoment() {
        var session = table.openSession();
        var follower = table.others(table.president()).getFirst();

        assertDoneOrRefused(publishedThrough(follower, session));
    }

    /** The heartbeats then wait for a second behind what is in flight. */
    @Test
    void doNotEndThePresidencyIfTheyTakeLongerThanThePatience() {
        var session = table.openSession();
        var president = table.president();
        var ballot = president.status().ballot();
        table.others(president).forEach(node -> table.narrow(node.status().self(), 6_000_000));

        var answers = Stream.generate(() -> president.submit(publish(session, 4), WITHIN)).limit(8).toList();
        answers.forEach(table::wait);

        assertThat(table.all()).allMatch(node -> node.status().ballot().equals(ballot));
        assertThat(answers).allMatch(answer -> answer.join() instanceof Answer.Done);
    }

    @Test
    void delayTheSuccessorOfASilentPresidentOnlyForAWhile() {
        var session = table.openSession();
        assertThat(millisUntilSucceeded(session, Duration.ZERO)).isBetween(1_100L, 2_000L);
        assertThat(millisUntilSucceeded(session, Duration.ofSeconds(5))).isLessThan(1_000);
    }

    /** Publishes a megabyte, and silences the president some time later. */
    private long millisUntilSucceeded(SessionId session, Duration later) {
        var president = table.president();
        table.wait(president.submit(publish(session, 4), WITHIN));
        table.advance(later.plusMillis(50));
        table.silence(president.status().self());
        var answer = table.others(president).getFirst().submit(small(), WITHIN);
        long millis = 0;
        for (; !answer.isDone(); millis++) {
            table.advance(Duration.ofMillis(1));
        }
        table.letSpeak(president.status().self());
        return millis;
    }

    /** At most 16 MiB of commands wait in a node; it refuses the others at once. */
    private static void assertDoneOrRefused(List<Answer<Outcome>> answers) {
        assertThat(answers).filteredOn(Answer.Done.class::isInstance).hasSizeGreaterThan(14);
        assertThat(answers)
                .allMatch(answer -> answer instanceof Answer.Done || answer instanceof Answer.Overloaded);
    }

    /** If the president proposed it, no peer would ever hear of its slot, and no later slot could be chosen. */
    @Test
    void areRefusedWhereNoMessageCouldCarryOne() {
        var session = table.openSession();
        for (var node : List.of(table.president(), table.others(table.president()).getFirst())) {
            assertThat(table.wait(node.submit(publish(session, 68), WITHIN)))
                    .isInstanceOf(Answer.Overloaded.class);
            assertThat(table.wait(node.submit(small(), WITHIN))).isInstanceOf(Answer.Done.class);
        }
    }

    /** Submits many while nothing that the node says arrives, and then lets it speak again. */
    private List<Answer<Outcome>> publishedThrough(Node node, SessionId session) {
        table.silence(node.status().self());
        var answers = submit(node, session);
        table.advance(Duration.ofMillis(100));
        table.letSpeak(node.status().self());
        return answers.stream().map(table::wait).toList();
    }

    private static List<CompletableFuture<Answer<Outcome>>> submit(Node node, SessionId session) {
        var answers = new ArrayList<CompletableFuture<Answer<Outcome>>>();
        for (int number = 0; number < MANY; number++) {
            answers.add(node.submit(publish(session, 4), WITHIN));
        }
        return answers;
    }

    /** Each event has 250 KB. */
    private static Command publish(SessionId session, int events) {
        var draft = new EventDraft("bulk", Optional.empty(), new EventContent.Json(new byte[250_000]), List.of());
        var drafts = Collections.nCopies(events, draft);
        return new Command.Publish(session, new TopicName("bulk"), drafts, Optional.empty());
    }

    private static Command small() {
        return new Command.BreakLock(new LockName("ledger"));
    }
}
