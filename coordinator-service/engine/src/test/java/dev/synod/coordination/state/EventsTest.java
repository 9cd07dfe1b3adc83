package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.Relation;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** Events: what they say they happened after, how many are kept, and what a retry is answered. */
class EventsTest {

    private static final TopicName ORDERS = new TopicName("orders");
    private static final TopicName BILLS = new TopicName("bills");
    private static final Quotas SMALL = Small.quotas(100, 100, 100, 100, 100, 100, 100, 100)
            .with(new EventLimits(3, 1 << 20, 2_000, 10, 2, CausalContext.MOST_CHARACTERS, 2, 10));

    private final Play play = new Play(SMALL);
    private final SessionId p = play.open("p");
    private final SessionId q = play.open("q");

    private static EventDraft draft(String data, String... causes) {
        var ids = List.of(causes).stream().map(EventId::parse).toList();
        return new EventDraft("t", Optional.empty(), EventContent.Json.of(data), ids);
    }

    private StampedEvent publish(SessionId session, String... causes) {
        return published(play.say(new Command.Publish(session, ORDERS, List.of(draft("1", causes)), Optional.empty())));
    }

    private Outcome publish(String key, String data) {
        return play.say(new Command.Publish(p, ORDERS, List.of(draft(data)), Optional.of(key)));
    }

    private Outcome knowing(CausalContext context, SessionId session) {
        return play.say(new Command.WithContext(
                context, new Command.Publish(session, ORDERS, List.of(draft("2")), Optional.empty())));
    }

    private static StampedEvent published(Outcome outcome) {
        return ((Outcome.Published) outcome).events().get(0);
    }

    private Optional<Relation> relation(StampedEvent one, StampedEvent other) {
        return play.coordination.topics().relation(one.id(), other.id());
    }

    private List<StampedEvent> kept(TopicName topic) {
        return play.coordination.topics().events(topic, 0, 100);
    }

    @Nested
    class Stamps {

        @Test
        void countTheEventsOfTheSessionAndTellNothingOfStrangers() {
            StampedEvent first = publish(p);
            StampedEvent stranger = publish(q);
            StampedEvent second = publish(p);

            assertThat(second.stamp().vector()).hasToString("p@1=2");
            assertThat(second.id()).hasToString("p@1:2");
            assertThat(second.sequence()).isEqualTo(3);
            assertThat(relation(first, second)).contains(Relation.BEFORE);
            assertThat(relation(stranger, second)).contains(Relation.CONCURRENT);
            assertThat(play.context()).isEqualTo(second.stamp().context());
            assertThat(play.coordination.clock(p)).contains(second.stamp().context());
        }

        @Test
        void comeAfterTheCausesNamedAndTheContextTold() {
            StampedEvent first = publish(p);
            StampedEvent effect = publish(q, first.id().toString());
            StampedEvent told = published(knowing(effect.stamp().context(), play.open("r")));

            assertThat(relation(first, effect)).contains(Relation.BEFORE);
            assertThat(effect.stamp().lamport()).isGreaterThan(first.stamp().lamport());
            assertThat(told.stamp().vector()).hasToString("p@1=1,q@2=1," + told.id().process() + "=1");
            assertThat(play.coordination.topics().causes(told, 10)).containsExactly(effect);
            assertThat(play.coordination.topics().effects(first, 10)).containsExactly(effect);
        }

        @Test
        void comeAfterAnEventWhoseLamportTimeTheClientLeftBehind() {
            StampedEvent first = publish(p);
            publish(p);
            StampedEvent told = published(knowing(CausalContext.parse("lamport=0;p@1=2"), q));

            assertThat(told.stamp().lamport().time()).isGreaterThan(first.stamp().lamport().time() + 1);
        }

        @Test
        void areRefusedToThoseWhoKnowWhatIsStillToCome() {
            publish(p);

            assertThat(knowing(CausalContext.parse("lamport=1;p@1=2"), q)).isInstanceOf(Outcome.InvalidContext.class);
            assertThat(knowing(CausalContext.parse("lamport=1;q@2=1"), q)).isInstanceOf(Outcome.InvalidContext.class);
            assertThat(knowing(CausalContext.parse("lamport=9007199254740992"), q))
                    .isInstanceOf(Outcome.InvalidContext.class);
            assertThat(play.coordination.clock(q)).contains(CausalContext.EMPTY);
            assertThat(published(knowing(CausalContext.parse("lamport=1;nobody@9=7"), q)).stamp().vector())
                    .hasToString("q@2=1");
        }

        /** The caller may also have counted events outside the cluster, which are in no topic. */
        @Test
        void comeAfterALamportTimeThatNoEventHasYet() {
            StampedEvent later = published(knowing(CausalContext.parse("lamport=9007199254740991"), q));
            StampedEvent latest = publish(p);

            assertThat(later.stamp().lamport().time()).isEqualTo(9_007_199_254_740_992L);
            assertThat(latest.stamp().lamport().time()).isEqualTo(1);
            play.coordination.check();
        }

        @Test
        void nameNoCauseThatCannotBeSeenAndIsNotKnown() {
            var asked = new Command.Publish(q, ORDERS, List.of(draft("1"), draft("1", "p@1:1")), Optional.empty());

            assertThat(play.say(asked)).isEqualTo(new Outcome.NoSuchEvent(EventId.parse("p@1:1")));
            assertThat(kept(ORDERS)).isEmpty();
        }
    }

    @Nested
    class HandedOn {

        @Test
        void toTakeALockIsToHappenAfterItsReleaseAlsoWhenItWasFreeMeanwhile() {
            play.ask(Ask.of("ledger", "a").in(p));
            StampedEvent before = publish(p);
            play.release("ledger", "a");
            play.open("meanwhile");
            play.ask(Ask.of("ledger", "b").in(q));
            assertThat(play.hold("ledger", "b").orElseThrow().context()).isEqualTo(before.stamp().context());
            StampedEvent after = publish(q);

            assertThat(relation(before, after)).contains(Relation.BEFORE);
        }

        @Test
        void aHoldOfSeveralLocksHandsOnAndIsHandedWhatWasKnownAtAnyOfThem() {
            play.ask(Ask.of("a", "one").in(p));
            play.ask(Ask.of("b", "two").in(q));
            publish(p);
            publish(q);
            play.release("a", "one");
            play.release("b", "two");
            SessionId r = play.open("r");

            var held = (Outcome.ManyHeld) play.say(AskMany.of("m", "a", "b").in(r).command());

            assertThat(held.hold().context().vector().of(p.toString())).isEqualTo(1);
            assertThat(held.hold().context().vector().of(q.toString())).isEqualTo(1);
            assertThat(play.coordination.clock(r).orElseThrow().vector())
                    .isEqualTo(held.hold().context().vector());
            publish(r);
            play.say(new Command.ReleaseMany(new HoldName("m"), Optional.empty()));
            SessionId next = play.open("next");
            var single = (Outcome.Held) play.ask(Ask.of("b", "three").in(next));
            assertThat(single.hold().context().vector().of(r.toString())).isEqualTo(1);
        }

        @Test
        void aLeaderIsHandedWhatThoseKnewWhoLedBeforeAndShowsIt() {
            play.enter("x", p, 0);
            play.enter("y", q, 0);
            publish(p);
            play.withdraw("x");

            var leader = play.coordination.election(new ElectionName("reports")).leader().orElseThrow();
            assertThat(leader.session()).isEqualTo(q);
            assertThat(leader.context().vector().of(p.toString())).isEqualTo(1);
            assertThat(play.coordination.clock(q).orElseThrow().vector().of(p.toString())).isEqualTo(1);
            var elected = play.coordination.topics().events(new TopicName("synod.elections"), 0, 100);
            assertThat(elected.get(elected.size() - 1).content()).isEqualTo(new EventContent.OfCandidate(leader));
        }

        @Test
        void whoWaitsIsHandedWhatTheOneKnewWhoseSessionEnded() {
            play.ask(Ask.of("ledger", "a").in(p));
            play.ask(Ask.of("ledger", "b").in(q).queued());
            StampedEvent before = publish(p);
            play.expire(p);

            assertThat(relation(before, publish(q))).contains(Relation.BEFORE);
        }

        @Test
        void toLeadIsToHappenAfterThoseWhoLed() {
            play.enter("x", p, 0);
            play.enter("y", q, 0);
            StampedEvent before = publish(p);
            play.transfer("y");

            assertThat(relation(before, publish(q))).contains(Relation.BEFORE);
        }

        /** Else its holder would be told of what its session does not know. */
        @Test
        void isNothingOfWhoWasRetiredSinceTheRelease() {
            play.ask(Ask.of("ledger", "a").in(p));
            play.enter("x", p, 0);
            retire(p);

            play.ask(Ask.of("ledger", "b").in(q));
            play.enter("y", q, 0);

            assertThat(play.hold("ledger", "b").orElseThrow().context().vector().of(p.toString())).isZero();
            assertThat(play.election().leader().orElseThrow().context().vector().of(p.toString())).isZero();
        }

        /** The hold of two locks goes from both before the session ends that was there for a hold of one of them. */
        @Test
        void isNothingOfWhoIsRetiredByTheSameDecree() {
            play.ask(Ask.of("mail", "own").shared());
            SessionId gone = play.session("anonymous");
            play.say(AskMany.of("both", "mail", "tape").shared().in(gone).command());
            play.ask(Ask.of("tape", "beside").in(p).shared());
            publish(gone);
            for (int i = 0; i < 3; i++) {
                publish(q);
            }
            assertThat(play.coordination.clock(gone).orElseThrow().vector().of(gone.toString())).isEqualTo(1);

            play.breakLock("mail");

            assertThat(play.holders("tape")).containsExactly("beside");
            assertThat(play.hold("tape", "beside").orElseThrow().context().vector().of(gone.toString())).isZero();
        }

        /** Publishes as this session, closes it, and publishes more until that cannot be seen any more. */
        private void retire(SessionId session) {
            publish(session);
            play.close(session);
            for (int i = 0; i < 3; i++) {
                publish(q);
            }
        }

        @Test
        void aSessionLearnsNothingFromTheChangesThatItCauses() {
            play.ask(Ask.of("ledger", "a").in(p));

            assertThat(publish(p).stamp().vector().of(EventId.SYNOD)).isZero();
            assertThat(play.coordination.topics().events(ClusterEvents.LOCKS, 0, 1).get(0).type())
                    .isEqualTo("lock.granted");
        }
    }

    @Nested
    class Kept {

        @Test
        void areTheNewestOfEachTopicAndAtLeastOne() {
            for (int i = 0; i < 5; i++) {
                publish(p);
            }
            assertThat(kept(ORDERS).stream().map(StampedEvent::sequence)).containsExactly(3L, 4L, 5L);
            play.say(new Command.KeepEvents(10, 1));
            assertThat(kept(ORDERS).stream().map(StampedEvent::sequence)).containsExactly(5L);
        }

        @Test
        void areHeldBackUntilTheyAreArchivedAndThenPublishingMustWait() {
            play.say(new Command.ArchiveReached(Optional.of(play.position())));
            Outcome outcome = new Outcome.Done();
            int count = 0;
            while (!(outcome instanceof Outcome.BacklogFull)) {
                outcome = play.say(new Command.Publish(p, BILLS, List.of(draft("1")), Optional.empty()));
                count++;
            }
            assertThat(count).isGreaterThan(4);
            assertThat(kept(BILLS)).hasSize(count - 1);

            play.say(new Command.ArchiveReached(Optional.of(kept(BILLS).get(count - 3).position())));
            assertThat(kept(BILLS)).hasSize(3);
            publish(p);
            play.say(new Command.ArchiveReached(Optional.empty()));
            assertThat(play.coordination.topics().unarchivedBytes()).isZero();
        }

        @Test
        void ofTheClusterItselfAreTrimmedRatherThanLetItsChangesWait() {
            play.say(new Command.ArchiveReached(Optional.of(Position.ZERO)));
            for (int i = 0; i < 20; i++) {
                play.close(play.open("r"));
            }
            assertThat(kept(ClusterEvents.SESSIONS)).hasSize(3);
            assertThat(play.coordination.topics().missed()).isGreaterThan(20);
        }

        @Test
        void ofTheClusterItselfAreFoundWithoutALookAtTheTopicsOfClients() {
            var all = new ArrayList<StampedEvent>();
            for (long seed = 0; seed < 20; seed++) {
                var history = new RandomHistory(seed).steps(300);
                var topics = history.coordination().topics();
                for (long slot = 0; slot < history.position().number(); slot++) {
                    var before = new Position(slot);
                    var decree = topics.eventsAfter("", before, 1).stream().filter(isIn(slot + 1)).toList();
                    var own = topics.eventsAfter("synod.", before, 1).stream().filter(isIn(slot + 1)).toList();
                    assertThat(own)
                            .as("%s, position %d", history, slot + 1)
                            .isEqualTo(decree.stream().filter(event -> event.topic().isReserved()).toList());
                    all.addAll(decree);
                }
            }
            assertThat(all).extracting(event -> event.topic().isReserved()).contains(true, false);
        }

        private static Predicate<StampedEvent> isIn(long slot) {
            return event -> event.position().number() == slot;
        }

        @Test
        void whoHasEndedAndCannotBeSeenIsLeftOutOfEveryClock() {
            StampedEvent gone = publish(p);
            publish(q, gone.id().toString());
            play.close(p);
            assertThat(play.coordination.clock(q).orElseThrow().vector()).hasToString("p@1=1,q@2=1");
            publish(q);
            StampedEvent last = publish(q); // the event of p is the oldest of four, and goes

            assertThat(play.coordination.clock(q).orElseThrow().vector()).hasToString("q@2=3");
            assertThat(last.stamp().vector()).hasToString("p@1=1,q@2=3");
            assertThat(publish(q).stamp().vector()).hasToString("q@2=4");
        }
    }

    @Nested
    class Keys {

        @Test
        void answerTheRetryAsTheFirst() {
            Outcome first = publish("k", "1");

            assertThat(publish("k", "1")).isEqualTo(first);
            assertThat(kept(ORDERS)).hasSize(1);
            assertThat(publish("k", "2")).isEqualTo(new Outcome.KeyReused("k"));
        }

        @Test
        void thatAreNumbersAreNeverUsedAgainOnceForgotten() {
            publish("7", "1");
            publish("8", "1");
            publish("9", "1");

            assertThat(publish("7", "1")).isEqualTo(new Outcome.KeyForgotten("7"));
            assertThat(publish("6", "1")).isEqualTo(new Outcome.KeyForgotten("6"));
            assertThat(publish("8", "1")).isInstanceOf(Outcome.Published.class);
            assertThat(kept(ORDERS)).hasSize(3);
        }

        @Test
        void cannotShowEventsThatAreTrimmed() {
            publish("k", "1");
            for (int i = 0; i < 3; i++) {
                publish(q);
            }
            assertThat(publish("k", "1")).isEqualTo(new Outcome.PublishedBefore(1));
            play.rules = Rules.LEVEL_11;
            assertThat(publish("k", "1")).isEqualTo(new Outcome.KeyForgotten("k"));
        }
    }
}
