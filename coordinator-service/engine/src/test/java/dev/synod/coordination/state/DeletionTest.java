package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.JobView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.event.Creators;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Jobs and topics can be deleted, and idle ones make room for new ones. What must remain of them does. */
class DeletionTest {

    private static final Instant FAR = Instant.parse("2099-01-01T00:00:00Z");

    private CoordinationState state = new CoordinationState(Small.quotas(100, 100, 100, 100, 100, 100, 100, 100)
            .with(new Quotas.OfRuns(3, 10))
            .with(new EventLimits(100, 1 << 20, 1 << 20, 9, 100, 100, 10, 10))
            .withFormerNames(2));
    private Instant now = Instant.parse("2026-12-01T00:00:00Z");
    private Rules rules = Rules.NEWEST;
    private long slot;
    private final SessionId session = open();

    private Outcome say(Command command) {
        slot++;
        Outcome outcome = state.apply(new Position(slot), now, command, rules).outcome();
        state.check();
        byte[] written = state.write();
        state = CoordinationState.read(ByteBuffer.wrap(written));
        assertThat(state.write()).isEqualTo(written);
        return outcome;
    }

    private SessionId open() {
        say(new Command.OpenSession(new ProcessName("p"), Play.TTL, Map.of(), Optional.empty()));
        return new SessionId(new ProcessName("p"), new Position(slot));
    }

    @Nested
    class Jobs {

        private Outcome claim(String job, Instant firing) {
            return say(new Command.ClaimRun(new JobName(job), firing, session, "p", 3));
        }

        private void run(String job, Instant firing) {
            assertThat(claim(job, firing)).isInstanceOf(Outcome.RunFound.class);
            say(new Command.FinishRun(
                    new JobName(job),
                    firing,
                    new FencingToken(slot),
                    RunView.Verdict.SUCCEEDED,
                    Optional.empty()));
        }

        private Outcome delete(String job) {
            return say(new Command.DeleteJob(new JobName(job)));
        }

        private static Instant hour(int hour) {
            return Instant.EPOCH.plusSeconds(3_600L * hour);
        }

        private List<String> names() {
            return state.jobs("", "", 10).stream().map(JobView::name).map(JobName::text).toList();
        }

        @Test
        void aDeletedJobRunsNoFiringAgainThatItHad() {
            run("bill", hour(2));
            assertThat(delete("bill")).isEqualTo(new Outcome.Done());

            assertThat(names()).isEmpty();
            assertThat(claim("bill", hour(2))).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
            assertThat(claim("bill", hour(1))).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
            run("bill", hour(3));
        }

        @Test
        void aJobWithAClaimedRunIsNotDeleted() {
            run("bill", hour(1));
            Outcome claimed = claim("bill", hour(2));

            assertThat(claimed).isInstanceOfSatisfying(Outcome.RunFound.class, found ->
                    assertThat(delete("bill")).isEqualTo(new Outcome.AlreadyClaimed(Optional.of(found.run()))));
            assertThat(names()).containsExactly("bill");
        }

        @Test
        void whatOneJobRanInFarFutureKeepsNoOtherFromRunning() {
            run("far", FAR);
            delete("far");
            run("other", hour(1));
            for (int i = 0; i < 5; i++) {
                run("job-" + i, hour(2 + i));
                delete("job-" + i);
            }

            run("new", hour(7));
            assertThat(claim("far", FAR)).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
        }

        @Test
        void whatIsNoLongerRememberedByNameIsNotRunAgainEither() {
            run("a", hour(1));
            delete("a");
            run("b", hour(2));
            delete("b");
            run("c", hour(3));
            delete("c"); // so that a is forgotten, whose newest firing was the lowest

            assertThat(claim("a", hour(1))).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
            assertThat(claim("unknown", hour(1))).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
            assertThat(claim("b", hour(2))).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
            run("unknown", hour(2));
            run("a", hour(2));
        }

        @Test
        void aNewJobTakesThePlaceOfTheOneThatIsIdleForTheLongestTime() {
            claim("busy", hour(1));
            run("old", hour(9));
            run("young", hour(1));
            run("new", hour(1));

            assertThat(names()).containsExactly("busy", "new", "young");
            assertThat(claim("old", hour(9))).isEqualTo(new Outcome.AlreadyClaimed(Optional.empty()));
        }

        @Test
        void whereAllJobsRunANewOneIsRefused() {
            List.of("a", "b", "c").forEach(job -> claim(job, hour(1)));

            assertThat(claim("d", hour(1))).isEqualTo(new Outcome.QuotaReached(
                    "limit reached: 3 jobs with claimed runs, of all callers."
                            + " Delete unused jobs, or wait until runs have ended."));
        }
    }

    @Nested
    class Topics {

        /** The archive reports its progress every few seconds, so this happened soon after each large deletion. */
        @ParameterizedTest
        @MethodSource("trimming")
        void aLargeTopicIsDeletedInPartsWhileAllTopicsAreTrimmed(Command next) {
            var play = new Play();
            var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
            var publisher = play.open("p");
            for (int i = 0; i < 3; i++) {
                play.say(new Command.Publish(
                        publisher, new TopicName("orders"), Collections.nCopies(500, draft), Optional.empty()));
            }
            play.say(new Command.DeleteTopic(new TopicName("orders")));

            assertThat(play.say(next)).isEqualTo(new Outcome.Done());

            assertThat(play.coordination.topics().seen(new TopicName("orders")).events()).isZero();
        }

        static Stream<Command> trimming() {
            return Stream.of(new Command.ArchiveReached(Optional.empty()), new Command.KeepEvents(9, 1 << 20));
        }

        private Outcome publish(String topic) {
            var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
            return say(new Command.Publish(session, new TopicName(topic), List.of(draft), Optional.empty()));
        }

        private long sequence(String topic) {
            return ((Outcome.Published) publish(topic)).events().getFirst().sequence();
        }

        private void delete(String topic) {
            assertThat(say(new Command.DeleteTopic(new TopicName(topic)))).isEqualTo(new Outcome.Done());
        }

        private void putCursor(String topic) {
            say(new Command.PutCursor(new TopicName(topic), new ConsumerName("c"), 1, Command.Rewind.IGNORED));
        }

        @Test
        void aDeletedTopicContinuesItsSequence() {
            publish("orders");
            publish("orders");
            putCursor("orders");
            delete("orders");

            var orders = new TopicName("orders");
            assertThat(state.topics().page("", "", 10)).extracting(TopicView::name).doesNotContain(orders);
            assertThat(state.topics().seen(orders)).isEqualTo(new TopicView(orders, 0, 3, 2));
            assertThat(state.cursors().find(orders, new ConsumerName("c"))).isEmpty();
            assertThat(sequence("orders")).isEqualTo(3);
            assertThat(state.topics().events(orders, 0, 10)).extracting(StampedEvent::sequence).containsExactly(3L);
        }

        @Test
        void whatIsNoLongerRememberedByNameContinuesAboveItToo() {
            for (String topic : List.of("a", "b", "b", "c", "c", "c")) {
                publish(topic);
            }
            List.of("a", "b", "c").forEach(this::delete);

            assertThat(sequence("a")).isEqualTo(2);
            assertThat(sequence("b")).isEqualTo(3);
            assertThat(sequence("c")).isEqualTo(4);
            assertThat(sequence("unknown")).isEqualTo(2);
        }

        @Test
        void aNewTopicTakesThePlaceOfOneThatIsSilentForLong() {
            rules = Rules.LEVEL_12;
            List.of("a", "b", "c", "d", "e", "f", "g", "h").forEach(this::publish);
            putCursor("a");
            assertThat(publish("new")).isInstanceOf(Outcome.QuotaReached.class);

            now = now.plus(Creators.UNUSED).minus(Duration.ofSeconds(1));
            publish("b");
            assertThat(publish("new")).isInstanceOf(Outcome.QuotaReached.class);

            now = now.plus(Duration.ofSeconds(1));
            assertThat(sequence("new")).isEqualTo(1);
            assertThat(state.topics().seen(new TopicName("a")).events()).as("it has a cursor").isEqualTo(1);
            assertThat(state.topics().seen(new TopicName("b")).events()).as("it is not silent").isEqualTo(2);
            assertThat(state.topics().seen(new TopicName("c")).events()).isZero();
            assertThat(sequence("c")).isEqualTo(2);
        }

        @Test
        void aSilentTopicStaysUntilItIsArchived() {
            List.of("a", "b", "c", "d", "e", "f", "g", "h").forEach(this::publish);
            say(new Command.ArchiveReached(Optional.of(Position.ZERO)));
            now = now.plus(Creators.UNUSED);

            assertThat(publish("new")).isInstanceOf(Outcome.QuotaReached.class);
            say(new Command.ArchiveReached(Optional.of(new Position(slot))));
            assertThat(publish("new")).isInstanceOf(Outcome.Published.class);
        }

        @Test
        void aLargeTopicIsGoneAtOnceAlthoughLaterDecreesRemoveItsEvents() {
            state = new CoordinationState();
            slot = 0;
            SessionId publisher = open();
            var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
            var orders = new TopicName("orders");
            for (int i = 0; i < 6; i++) {
                say(new Command.Publish(
                        publisher, orders, Collections.nCopies(500, draft), Optional.empty()));
            }
            long full = state.memory().used();
            delete("orders");

            assertThat(state.topics().seen(orders)).isEqualTo(new TopicView(orders, 0, 3_001, 3_000));
            assertThat(state.topics().events(orders, 0, 10)).isEmpty();
            say(new Command.Publish(publisher, orders, List.of(draft), Optional.empty()));
            assertThat(state.topics().events(orders, 0, 10)).extracting(StampedEvent::sequence)
                    .containsExactly(3_001L);
            say(new Command.CloseSession(SessionId.parse("nobody@1")));
            assertThat(state.memory().used()).isLessThan(full / 100);
        }
    }
}
