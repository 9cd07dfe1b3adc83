package dev.synod.coordination.state;

import static dev.synod.coordination.state.Publishing.events;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Topics that nobody reads give way, and never stop the others. The state has the size that it has in a database. */
class TopicsWithoutCursorTest {

    private static final long LIMIT = 16 << 20;

    private final Publishing play = new Publishing();
    private final SessionId shop = play.open("shop");

    @BeforeEach
    void limit() {
        play.say(new Command.SetMemoryLimit(LIMIT));
    }

    private Outcome publish(String topic, int bytes) {
        return play.say(events(shop, topic, 1, "x".repeat(bytes)));
    }

    /** Publishes 8 KB to each of 1,000 topics, and returns how many have taken it. */
    private long tenants() {
        return IntStream.range(0, 1_000)
                .mapToObj(i -> publish("tenant-" + i, 8_000))
                .filter(Outcome.Published.class::isInstance)
                .count();
    }

    private void cursor(String topic, long sequence) {
        play.say(new Command.PutCursor(
                new TopicName(topic), new ConsumerName("billing"), sequence, Command.Rewind.IGNORED));
    }

    @Test
    void theLongestSilentOnesGiveWayAndContinueTheirSequences() {
        assertThat(tenants()).isEqualTo(1_000);

        assertThat(play.topic("tenant-0").events()).isZero();
        assertThat(play.topic("tenant-999").events()).isOne();
        assertThat(play.state.memory().percentDeniedToEvents()).isLessThan(50);
        play.check();
        publish("tenant-0", 1);
        assertThat(play.topic("tenant-0").first()).isEqualTo(2);
    }

    @Test
    void aQuietTopicKeepsItsNewestEventBesideBusyOnes() {
        publish("quiet", 8_000);

        assertThat(play.hundreds(shop, "busy", 200)).isEmpty();

        assertThat(play.topic("quiet").events()).isOne();
    }

    @Test
    void aTopicStaysAsLongAsItHasACursor() {
        publish("read", 1);
        publish("given-up", 1);
        cursor("read", 1);
        cursor("given-up", 1);
        play.check();
        play.say(new Command.ForgetCursor(new TopicName("given-up"), new ConsumerName("billing")));

        tenants();

        assertThat(play.topic("read").events()).isOne();
        assertThat(play.topic("given-up").events()).isZero();
        play.check();
    }

    @Test
    void aTopicStaysUntilItIsArchived() {
        play.say(new Command.ArchiveReached(Optional.of(Position.ZERO)));
        long taken = tenants();
        assertThat(play.topic("tenant-0").events()).isOne();

        play.say(new Command.ArchiveReached(Optional.of(new Position(taken + 3))));

        assertThat(publish("credits", 1)).isInstanceOf(Outcome.Published.class);
        assertThat(play.topic("tenant-0").events()).isZero();
    }

    @Test
    void aStateThatLevel12HasFilledTakesEventsAgain() {
        play.rules = Rules.LEVEL_12;
        assertThat(tenants()).isLessThan(1_000);
        assertThat(play.topic("tenant-0").events()).isOne();
        assertThat(publish("credits", 20_000)).isInstanceOf(Outcome.QuotaReached.class);
        play.check();

        play.rules = Rules.LEVEL_13;

        assertThat(play.hundreds(shop, "credits", 5)).isEmpty();
        play.check();
    }

    @Test
    void theyGiveUpTheirShareIfLocksTakeTheRestButNotInVain() {
        IntStream.range(0, 200).forEach(i -> publish("tenant-" + i, 8_000));

        lockUntil(LIMIT / 2 + 50_000);
        assertThat(publish("credits", 8_000)).isInstanceOf(Outcome.Published.class);

        lockUntil(LIMIT * 3 / 4);
        int topics = play.state.topics().names().size();
        assertThat(publish("credits", 8_000)).isInstanceOf(Outcome.QuotaReached.class);
        assertThat(play.state.topics().names()).hasSize(topics);
    }

    private void lockUntil(long used) {
        while (play.state.memory().used() < used) {
            var owner = new Command.Owner.OwnSession(shop.process(), Play.TTL);
            play.say(Ask.of("x".repeat(150) + play.state.memory().used(), "h").by(owner).command());
        }
    }

    /** If names are forgotten, all unknown topics begin higher. A cursor below that would have lost events. */
    @Test
    void aListenerThatWaitsForItsFirstEventMissesNothingIfNamesAreForgotten() {
        cursor("refunds", 0);

        for (int i = 0; i < 40_000; i++) {
            assertThat(publish("order-" + i, 1)).isInstanceOf(Outcome.Published.class);
        }
        publish("refunds", 1);

        assertThat(play.topic("refunds").first()).isGreaterThan(1);
        assertThat(play.state.lags(1).cursors()).singleElement().satisfies(cursor ->
                assertThat(cursor.sequence()).isEqualTo(play.topic("refunds").first() - 1));
        play.check();
    }
}
