package dev.synod.server.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.server.archive.Archive.WriteResult;
import dev.synod.service.EventFilter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What an archive does in every database. */
abstract class ArchiveContract {

    private static final ArchiveFence FIRST = new ArchiveFence(7, 2);

    private final List<Archive> opened = new ArrayList<>();

    /** The same database at every call. */
    abstract ArchiveSettings settings();

    @AfterEach
    void closeAll() {
        opened.forEach(Archive::close);
    }

    final Archive open() {
        return open(Story::json);
    }

    private Archive open(Function<StampedEvent, String> json) {
        var archive = Archive.open(settings(), json);
        opened.add(archive);
        archive.claim(VoterDisks.parse("1=a"));
        return archive;
    }

    static Archive filled(Archive archive, long through) {
        for (long at = 0; at < through; at += 100) {
            long to = Math.min(through, at + 100);
            assertThat(archive.append(FIRST, new Position(at), Story.between(at, to))).isEqualTo(WriteResult.ALL);
        }
        return archive;
    }

    @Test
    void aNewArchiveIsEmpty() {
        var archive = open();

        assertThat(archive.reached()).isEqualTo(Position.ZERO);
        assertThat(archive.lastBefore(Story.topic(1), Long.MAX_VALUE)).isZero();
        assertThat(archive.reader().after(Story.topic(1), 0, EventFilter.ALL, 10)).isEmpty();
    }

    @Test
    void oldEventsAreDeletedFromTheBeginningOfOneTopic() {
        var archive = filled(open(), 1_400);
        var topic = Story.topic(1);
        var before = Story.at(1_200);

        assertThat(archive.deleteOldest(topic, before, Long.MAX_VALUE)).isEqualTo(Archive.LARGEST);
        assertThat(archive.deleteOldest(topic, before, 550)).as("up to a cursor").isEqualTo(50);
        assertThat(archive.deleteOldest(topic, before, Long.MAX_VALUE)).isEqualTo(50);
        assertThat(archive.deleteOldest(topic, before, Long.MAX_VALUE)).isZero();

        assertThat(archive.reader().excerpt(topic, 0, EventFilter.ALL, 10).next()).contains(601L);
        assertThat(archive.reader().excerpt(topic, 600, EventFilter.ALL, 1_000).events()).hasSize(100);
        assertThat(archive.reader().excerpt(Story.topic(2), 0, EventFilter.ALL, 1_000).events()).hasSize(700);
        assertThat(archive.topicAfter("")).contains(topic);
        assertThat(archive.topicAfter(topic.text())).contains(Story.topic(2));
        assertThat(archive.topicAfter(Story.topic(2).text())).isEmpty();
    }

    /** Later stamps leave an ended session out. Only its end tells that its events came before them. */
    @Test
    void theEndOfASessionIsKnownAsLongAsItsEventsAre() {
        var archive = filled(open(), 4);
        archive.append(FIRST, new Position(4), List.of(
                Story.ofSession(5, 1, "session.opened", Story.A),
                Story.ofSession(6, 2, "session.expired", Story.A),
                Story.ofSession(7, 3, "session.closed", "silent@3"),
                Story.ofSession(8, 4, "session.opened", Story.B)));
        assertThat(archive.reader().end(Story.A)).contains(new Position(6));

        assertThat(archive.deleteOldest(Archive.SESSIONS, Story.at(100), Long.MAX_VALUE)).isEqualTo(3);
        assertThat(archive.forgetEndsWithoutEvents()).isZero();
        assertThat(archive.reader().end(Story.A)).contains(new Position(6));
        assertThat(archive.reader().end(Story.B)).isEmpty();
        assertThat(archive.reader().end("silent@3")).as("it has published nothing").isEmpty();

        archive.append(FIRST, new Position(8), List.of(Story.inTopic(Story.event(10), Story.topic(1))));
        assertThat(archive.deleteOldest(Story.topic(1), Story.at(100), Long.MAX_VALUE)).isEqualTo(2);
        assertThat(archive.forgetEndsWithoutEvents()).isOne();
    }

    @Test
    void whatWasWrittenIsReadBackAsItWas() {
        var reader = filled(open(), 30).reader();

        assertThat(reader.after(Position.ZERO, EventFilter.ALL, 100)).isEqualTo(Story.between(0, 30));
        assertThat(reader.find(new EventId(Story.B, 3))).contains(Story.event(6));
        assertThat(reader.find(new EventId(Story.B, 16))).isEmpty();
    }

    /** Before the only effect stand more large events than one query reads. They know only an earlier event. */
    @Test
    void anEffectIsFoundBehindManyLargeEvents() {
        var archive = open(event -> '"' + "x".repeat(250_000) + '"');
        var events = new ArrayList<>(Story.between(0, 3));
        for (long number = 2; number <= 42; number++) {
            var known = VectorClock.from(Map.of(Story.B, number, Story.A, number < 40 ? 1L : 2L));
            events.add(new StampedEvent(
                    new EventId(Story.B, number), Story.topic(2), number, "plain", Optional.empty(),
                    EventContent.Json.of("0"), new Position(number + 2), List.of(),
                    new CausalStamp(Story.B, new LamportClock(number + 2), known), Story.at(number)));
        }
        assertThat(archive.append(FIRST, Position.ZERO, events)).isEqualTo(WriteResult.ALL);

        assertThat(archive.reader().knowing(Story.event(3), 500))
                .map(StampedEvent::id)
                .containsExactly(new EventId(Story.B, 40));
    }

    /** An event can have 200 direct causes. */
    @Test
    void ofManyLargeEventsOnlyTheNewestAreFound() {
        var reader = filled(open(event -> '"' + "x".repeat(250_000) + '"'), 80).reader();
        var ids = Story.between(0, 90).stream().map(StampedEvent::id).toList();

        var positions = reader.find(ids).stream().map(event -> event.position().number()).toList();

        assertThat(positions).hasSizeBetween(60, 70).contains(80L, 81L - positions.size());
    }

    @Test
    void onlyAFewLargeEventsAreReadAtOnce() {
        var reader = filled(open(event -> '"' + "x".repeat(250_000) + '"'), 60).reader();

        var page = reader.excerpt(Story.topic(1), 0, EventFilter.ALL, 1_000);
        assertThat(page.events().size()).isBetween(1, 20).isEqualTo((int) page.through());
    }

    @Test
    void anotherLifeFindsHowFarTheLastOneCame() {
        filled(open(), 250);
        closeAll();

        var archive = open();

        assertThat(archive.reached()).isEqualTo(new Position(250));
        assertThat(archive.lastBefore(Story.topic(1), Long.MAX_VALUE)).isEqualTo(125);
    }

    @Test
    void whatFailsInTheMiddleOfATransactionLeavesNothingBehind() {
        var failing = open(event -> {
            if (event.equals(Story.event(150))) {
                throw new IllegalStateException("the writer is gone");
            }
            return Story.json(event);
        });
        failing.append(FIRST, Position.ZERO, Story.between(0, 100));

        assertThatThrownBy(() -> failing.append(FIRST, new Position(100), Story.between(100, 200)))
                .hasMessage("the writer is gone");

        var next = open();
        assertThat(next.reached()).isEqualTo(new Position(100));
        assertThat(next.reader().after(Position.ZERO, EventFilter.ALL, 1_000)).hasSize(100);
        assertThat(next.append(FIRST, new Position(100), Story.between(100, 200))).isEqualTo(WriteResult.ALL);
        assertThat(next.reader().after(Position.ZERO, EventFilter.ALL, 1_000)).isEqualTo(Story.between(0, 200));
    }

    @Test
    void whoDoesNotKnowHowFarTheArchiveIsWritesNothing() {
        var archive = filled(open(), 20);

        assertThat(archive.append(FIRST, new Position(10), Story.between(10, 30))).isEqualTo(WriteResult.NONE);
        assertThat(archive.append(FIRST, new Position(25), Story.between(25, 30))).isEqualTo(WriteResult.NONE);

        assertThat(archive.reached()).isEqualTo(new Position(20));
        assertThat(archive.reader().after(Position.ZERO, EventFilter.ALL, 100)).hasSize(20);
    }

    @Test
    void aDeposedPresidentWritesNothingAfterItsSuccessor() {
        var archive = filled(open(), 20);
        var successor = new ArchiveFence(8, 1);
        archive.append(successor, new Position(20), Story.between(20, 30));

        assertThat(archive.append(FIRST, new Position(30), Story.between(30, 40))).isEqualTo(WriteResult.NONE);
        assertThat(archive.append(new ArchiveFence(8, 0), new Position(30), Story.between(30, 40)))
                .isEqualTo(WriteResult.NONE);
        assertThat(archive.append(successor, new Position(30), Story.between(30, 40))).isEqualTo(WriteResult.ALL);
        assertThat(archive.append(new ArchiveFence(8, 3), new Position(40), Story.between(40, 50)))
                .isEqualTo(WriteResult.ALL);

        assertThat(archive.reader().after(Position.ZERO, EventFilter.ALL, 100)).isEqualTo(Story.between(0, 50));
    }

    @Test
    void aTopicIsReadAfterASequenceByTypeAndKey() {
        var reader = filled(open(), 60).reader();
        var topic = Story.topic(1);

        assertThat(reader.after(topic, 3, EventFilter.ALL, 2)).containsExactly(Story.event(7), Story.event(9));
        assertThat(reader.after(topic, 0, filter(Optional.of("third"), Optional.empty()), 3))
                .containsExactly(Story.event(3), Story.event(9), Story.event(15));
        assertThat(reader.after(topic, 3, EventFilter.ALL.ofKey(Story.KEY), 2))
                .containsExactly(Story.event(15), Story.event(25));
        assertThat(reader.after(topic, 30, EventFilter.ALL, 2)).isEmpty();
    }

    @Test
    void eventsAreFoundByCausalPast() {
        var reader = filled(open(), 60).reader();

        var past = EventFilter.ALL.before(Story.event(7).stamp());
        assertThat(reader.after(Position.ZERO, past, 100)).isEqualTo(Story.between(0, 6));
        assertThat(reader.after(Position.ZERO, EventFilter.ALL.before(Story.event(1).stamp()), 100)).isEmpty();
    }

    private static EventFilter filter(Optional<String> type, Optional<String> process) {
        return new EventFilter(
                Optional.empty(),
                type,
                Optional.empty(),
                process,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void eventsAreFoundByProcessAndTime() {
        var reader = filled(open(), 60).reader();
        var between = new EventFilter(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Story.at(10)),
                Optional.of(Story.at(13)),
                Optional.empty());

        assertThat(reader.after(new Position(50), filter(Optional.empty(), Optional.of(Story.B)), 100))
                .extracting(StampedEvent::position)
                .extracting(Position::number)
                .containsExactly(52L, 54L, 56L, 58L, 60L);
        assertThat(reader.after(Position.ZERO, between, 100))
                .containsExactly(Story.event(10), Story.event(11), Story.event(12));
    }

    @Test
    void settlingCanBeAskedForAtAnyTime() {
        var archive = filled(open(), 10);

        archive.settle();

        assertThat(archive.reached()).isEqualTo(new Position(10));
    }

    /** An error would count as a failure of the database, and keep out the writer and all other readers. */
    @Test
    void noFilterMakesTheDatabaseFail() {
        var reader = filled(open(), 4).reader();
        Optional<String> any = Optional.empty();
        for (var odd : List.of(Optional.of("\u0000"), Optional.of("\uD800"))) {
            assertThat(reader.after(Position.ZERO, filter(odd, any, Story.at(0), Story.at(9)), 9)).isEmpty();
            assertThat(reader.after(Position.ZERO, filter(any, odd, Story.at(0), Story.at(9)), 9)).isEmpty();
        }
        assertThat(reader.after(Position.ZERO, filter(any, any, Instant.MIN, Instant.MAX), 9)).hasSize(4);
        assertThat(reader.after(Position.ZERO, filter(any, any, Instant.MAX, Instant.MIN), 9)).isEmpty();
    }

    private static EventFilter filter(Optional<String> type, Optional<String> process, Instant from, Instant until) {
        var none = EventFilter.ALL;
        return new EventFilter(
                none.topic(), type, none.key(), process, Optional.of(from), Optional.of(until), none.before());
    }
}
