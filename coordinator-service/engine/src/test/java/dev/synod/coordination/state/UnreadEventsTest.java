package dev.synod.coordination.state;

import static dev.synod.coordination.state.Publishing.events;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Command.Rewind;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.Rules;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.SourceName;
import dev.synod.coordination.name.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A cursor keeps its unread events, and only its own topic pays for that. */
class UnreadEventsTest {

    private final Publishing play = new Publishing();
    private final SessionId shop = play.open("shop");

    private static Command.PutCursor cursor(String topic, String consumer, long sequence, Rewind rewind) {
        return new Command.PutCursor(new TopicName(topic), new ConsumerName(consumer), sequence, rewind);
    }

    private CursorView move(String topic, String consumer, long sequence) {
        return ((Outcome.CursorStands) play.say(cursor(topic, consumer, sequence, Rewind.IGNORED))).cursor();
    }

    /** Publishes until the topic refuses. Returns the cursor that the refusal names. */
    private CursorView fill(String topic) {
        return ((Outcome.TopicFull) play.hundreds(shop, topic, 200).orElseThrow()).cursor();
    }

    @Test
    void neitherTheWindowNorBusyTopicsTakeUnreadEvents() {
        play.say(events(shop, "payouts", 6, "due"));
        move("payouts", "bank", 1);

        IntStream.range(0, 3).forEach(i -> assertThat(play.hundreds(shop, "busy-" + i, 100)).isEmpty());
        assertThat(play.topic("payouts").first()).isEqualTo(2);
        play.say(new Command.KeepEvents(1, 1));
        assertThat(play.topic("payouts").first()).isEqualTo(2);
        play.check();

        move("payouts", "bank", 4);
        assertThat(play.topic("payouts").first()).isEqualTo(5);
    }

    @Test
    void aFullTopicNamesItsSlowestListenerAndTakesEventsWhenThatHasReadOn() {
        move("orders", "billing", 0);
        move("orders", "audit", 0);
        play.hundreds(shop, "orders", 1);
        move("orders", "audit", 100);

        CursorView stuck = fill("orders");

        assertThat(stuck.consumer().text()).isEqualTo("billing");
        assertThat(stuck.unread().limit()).isEqualTo(StateMeter.STANDARD / 20);
        assertThat(stuck.unread().bytes()).isBetween(stuck.unread().limit(), stuck.unread().limit() + 200_000);
        assertThat(play.topic("orders").first()).isEqualTo(1);
        play.check();
        move("orders", "billing", 200);
        assertThat(fill("orders").consumer().text()).isEqualTo("audit");
    }

    @Test
    void aRepetitionIsRecognisedInAFullTopicAndARefusedBatchCanComeAgain() {
        move("orders", "billing", 0);
        var batch = events(shop, "orders", 500, "x".repeat(2_000));
        Function<Integer, Outcome> send = number ->
                play.say(new Command.PublishOnce(batch, new PublishId.OfSource(new SourceName("db"), number, "m")));
        assertThat(Stream.of(1, 2, 3).map(send)).hasOnlyElementsOfType(Outcome.BatchStored.class);

        assertThat(send.apply(4)).isInstanceOf(Outcome.TopicFull.class);
        assertThat(send.apply(3)).isEqualTo(new Outcome.BatchStored(1_001, 1_500, true));
        move("orders", "billing", 500);
        assertThat(send.apply(4)).isEqualTo(new Outcome.BatchStored(1_501, 2_000, false));
    }

    @Test
    void manyStuckListenersRefuseNoOtherTopicAndNoLock() {
        for (int i = 0; i < 12; i++) {
            move("stuck-" + i, "gone", 0);
            fill("stuck-" + i);
        }
        assertThat(play.state.lags(1).bytes()).isLessThan(StateMeter.STANDARD / 4);

        long locks = 0;
        while (play.state.memory().used() < StateMeter.STANDARD * 5 / 8) {
            var owner = new Command.Owner.OwnSession(shop.process(), Play.TTL);
            var hold = Ask.of("x".repeat(150) + locks++, "h").by(owner);
            assertThat(play.say(hold.command())).isInstanceOf(Outcome.Held.class);
        }
        for (int i = 0; i < 20; i++) {
            move("healthy", "quick", play.topic("healthy").last());
            assertThat(play.hundreds(shop, "healthy", 1)).isEmpty();
            assertThat(play.hundreds(shop, "unwatched", 1)).isEmpty();
        }

        IntStream.range(0, 12).forEach(i -> assertThat(play.topic("stuck-" + i).first()).isEqualTo(1));
        play.check();
    }

    @Test
    void aNewListenerKeepsTheOldEventsAndDoesNotStopThePublishers() {
        play.hundreds(shop, "orders", 100);

        assertThat(move("orders", "new", 0).unread().bytes()).isZero();

        assertThat(play.hundreds(shop, "orders", 10)).isEmpty();
        assertThat(play.topic("orders").events()).isEqualTo(11_000);
        play.check();
    }

    @Test
    void aRewindMakesNoRoom() {
        play.hundreds(shop, "orders", 1);
        move("orders", "billing", 100);
        fill("orders");

        play.say(cursor("orders", "billing", 0, Rewind.ALLOWED));

        assertThat(play.say(events(shop, "orders", 1, "a"))).isInstanceOf(Outcome.TopicFull.class);
    }

    @Test
    void aDeletedCursorHoldsNothing() {
        move("orders", "billing", 0);
        fill("orders");

        play.say(new Command.ForgetCursor(new TopicName("orders"), new ConsumerName("billing")));

        assertThat(play.hundreds(shop, "orders", 100)).isEmpty();
        assertThat(play.topic("orders").events()).isEqualTo(10_000);
    }

    @Test
    void aCursorOfLevel11HoldsNothingUntilItMoves() {
        play.say(new Command.KeepEvents(2, 1 << 20));
        play.rules = Rules.LEVEL_11;
        assertThat(move("orders", "billing", 0).holds()).isFalse();
        play.rules = Rules.LEVEL_12;
        play.say(events(shop, "orders", 5, "a"));
        assertThat(play.state.lags(1).cursors().getFirst().unread().lost()).isEqualTo(3);

        move("orders", "billing", 3);
        play.say(events(shop, "orders", 5, "a"));

        assertThat(play.topic("orders").first()).isEqualTo(4);
    }

    @Test
    void aListenerThatSkipsAndOneOfTheClustersTopicsHoldNothing() {
        play.say(new Command.KeepEvents(2, 1 << 20));
        var put = cursor("orders", "metrics", 0, Rewind.IGNORED);
        play.say(new Command.SetCursor(put, Optional.of(false), Optional.empty(), Optional.empty(), Optional.empty()));
        move("orders", "metrics", 0);
        move("synod.sessions", "watcher", 0);

        play.say(events(shop, "orders", 5, "a"));
        IntStream.range(0, 5).forEach(i -> play.open("p"));

        assertThat(List.of(play.topic("orders").events(), play.topic("synod.sessions").events())).containsOnly(2L);
    }

    @Test
    void whatReleasedLocksHaveLeftGivesWayBeforeOldEvents() {
        play.say(new Command.SetMemoryLimit(StateMeter.STANDARD / 8));
        play.say(new Command.KeepEvents(1_250, 2 << 20));
        for (int i = 0; i < 11_000; i++) {
            var hold = Ask.of("order:%036d".formatted(i), "h" + i).in(shop).command();
            play.say(hold);
            play.say(events(shop, "orders", 1, ""));
            play.say(new Command.Release(hold.lock(), hold.hold(), Optional.empty()));
        }

        play.hundreds(shop, "payouts", 20);

        assertThat(play.topic("payouts").events()).isEqualTo(1_250);
        play.check();
    }
}
