package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.Leadership;
import dev.synod.client.internal.TopicBounds;
import dev.synod.spring.CausalListener.From;
import dev.synod.spring.json.ApplicationJson;
import dev.synod.spring.listener.CausalCursor.Reader;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Does a listener find where to begin, also if its first reader stops early, or if the archive is down? */
@Timeout(60)
class ListenerLoopTest {

    private static final long LAST = 5;

    private OptionalLong cursor = OptionalLong.empty();
    private long leadEndsAt;
    private boolean isLeading;
    private boolean losesLeadInMove;
    private int calls;

    /** Events up to this one are only in an archive that does not answer. */
    private long archived;

    @Test
    void aReaderThatStopsWhileItLooksForTheLastEventLeavesNoEarlierCursor() throws NoSuchMethodException {
        readUntil(2);
        assertThat(cursor).isEmpty();

        readUntil(LAST + 1);
        assertThat(cursor).hasValue(LAST);
    }

    @Test
    void aCursorAtTheLastArchivedEventIsCheckedWithoutTheArchive() {
        archived = 3;
        var bounds = new TopicBounds(new Topic(), "orders");

        assertThat(bounds.hasReached(archived)).isTrue();
        assertThat(bounds.hasReached(LAST)).isTrue();
        assertThat(bounds.hasReached(LAST + 1)).isFalse();
    }

    /** A cursor may wait for the cluster or for a connection before it runs the work. */
    @Test
    void noCallBeginsIfTheLeadEndsWhileTheCursorWaits() throws NoSuchMethodException {
        cursor = OptionalLong.of(0);
        losesLeadInMove = true;

        readUntil(LAST + 1);

        assertThat(calls).isZero();
        assertThat(cursor).hasValue(0);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aSkippedEventIsNotLoggedAsProcessed(CapturedOutput log) throws NoSuchMethodException {
        var retries = new DeliveryRetries(listener(), new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 2));
        var failure = new DeliveryException("as the test says", new IllegalStateException());
        var event = Topic.event("orders", 6);
        var logger = (Logger) LoggerFactory.getLogger(ListenerLoop.class);
        logger.setLevel(Level.INFO);
        try {
            retries.next(failure);
            retries.gaveUp(event, failure);
            retries.passed(event);
        } finally {
            logger.setLevel(null);
        }
        assertThat(log).contains("newest skipped event 6").doesNotContain("newest has processed event 6");
    }

    /** The loop would end, and its lead would keep all other processes from reading. */
    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aFailureWhoseMessageThrowsIsLoggedAndTriedAgain(CapturedOutput log) throws NoSuchMethodException {
        var retries = new DeliveryRetries(listener(), new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 2));
        var failure = new DeliveryException("as the test says", new BrokenException());

        assertThat(retries.next(failure)).isPositive();
        retries.gaveUp(Topic.event("orders", 6), failure);

        assertThat(log).contains("newest failed with event", "newest skipped event 6", "BrokenException", "no order");
    }

    @Test
    void aHeapThatIsTooFullForTheLogDoesNotEndTheLoop() throws NoSuchMethodException {
        var retries = new DeliveryRetries(listener(), new RetryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 0));

        assertThat(retries.next(new UnloggableException())).isPositive();
    }

    private static final class BrokenException extends RuntimeException {

        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
            throw new IllegalStateException("no order");
        }

        @Override
        public String toString() {
            return "harmless";
        }
    }

    private static final class UnloggableException extends RuntimeException {

        private static final long serialVersionUID = 1;

        @Override
        public StackTraceElement[] getStackTrace() {
            throw new InternalError("in place of an OutOfMemoryError, which would end JUnit");
        }
    }

    private Listener listener() throws NoSuchMethodException {
        var json = ApplicationJson.of(JsonMapper.shared());
        var method = ListenerMethod.of(this, Object.class.getMethod("toString"), getClass(), json);
        return BareLoop.listener("newest", From.LATEST, method);
    }

    /** Leads until it has asked for this event, or waits for new ones. */
    private void readUntil(long sequence) throws NoSuchMethodException {
        leadEndsAt = sequence;
        isLeading = true;
        new BareLoop(new Topic(), new Cursor(), (reader, event, call) -> calls++).run(listener(), new Lead());
    }

    /** Has one event on each page. */
    private final class Topic implements Events {

        @Override
        public Event publish(String topic, Publication publication) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Event publish(String topic, Publication publication, String idempotencyKey) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Event> after(String topic, long sequence, Duration wait) {
            long next = sequence + 1;
            assertThat(next).as("an event that needs no archive").isGreaterThan(archived);
            isLeading &= losesLeadInMove || (wait.isZero() && (next > LAST || next < leadEndsAt));
            return next > LAST ? List.of() : List.of(event(topic, next));
        }

        private static Event event(String topic, long sequence) {
            var stamp = new CausalStamp("app", new LamportClock(1), VectorClock.EMPTY.tick("app"));
            return new Event("app:1", topic, sequence, "placed", Optional.empty(), 7, 1, List.of(), stamp, Instant.MIN);
        }
    }

    private final class Cursor implements CausalCursor {

        @Override
        public OptionalLong take(Reader reader) {
            return cursor;
        }

        @Override
        public void moveTo(Reader reader, long sequence) {
            begin(reader, sequence);
        }

        @Override
        public void begin(Reader reader, long sequence) {
            cursor = OptionalLong.of(sequence);
        }

        @Override
        public void move(Reader reader, long sequence, Runnable work) {
            assertThat(losesLeadInMove).isTrue();
            isLeading = false;
            work.run();
            cursor = OptionalLong.of(sequence);
        }
    }

    private final class Lead implements Leadership {

        @Override
        public String name() {
            return "newest";
        }

        @Override
        public long fencingToken() {
            return 7;
        }

        @Override
        public boolean isValid() {
            return isLeading;
        }

        @Override
        public Duration remaining() {
            return Duration.ZERO;
        }

        @Override
        public void onLost(Runnable action) {}
    }

    @Test
    void aListenerGetsDataWithEmojiInItsNamesAndNamesThatCollideInJacksonsTable() throws NoSuchMethodException {
        var emoji = Character.toString(0x1F600);
        var data = IntStream.range(1024, 2048).boxed().collect(Collectors.toMap(
                bits -> emoji + Integer.toBinaryString(bits).replace("0", "Ab").replace("1", "BA"), bits -> bits));

        assertDelivered(data, new JsonMapper());
    }

    /** In Jackson's table for bytes, the order of the groups of four after the third one does not change a hash. */
    @Test
    void aListenerGetsDataWithNamesThatCollideAsBytes() throws NoSuchMethodException {
        var data = IntStream.range(0, 1 << 14).filter(bits -> Integer.bitCount(bits) == 7).boxed().collect(
                Collectors.toMap(
                        bits -> Integer.toBinaryString(bits + (7 << 14)).replace("0", "aaaa").replace("1", "bbbb"),
                        bits -> bits));

        assertDelivered(data, new JsonMapper());
    }

    @Test
    void aDeserializerOfTheApplicationCanCallItsMapperThroughTheParser() throws NoSuchMethodException {
        var module = new SimpleModule().addDeserializer(Object.class, new ValueDeserializer<Object>() {
            @Override
            public Object deserialize(JsonParser parser, DeserializationContext context) {
                return parser.readValueAs(Long.class);
            }
        });

        assertDelivered(7L, JsonMapper.builder().addModule(module).build());
    }

    /** Synod accepts a number of 1,000 digits. A BigDecimal writes this one with a longer exponent. */
    @Test
    void aListenerGetsTheLongestNumber() throws NoSuchMethodException {
        var exact = JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

        assertDelivered(List.of(new BigDecimal("1".repeat(999) + "e9")), exact);
    }

    private void assertDelivered(Object data, JsonMapper mapper) throws NoSuchMethodException {
        var stamp = new CausalStamp("app", new LamportClock(1), VectorClock.EMPTY.tick("app"));
        var event = new Event("app:1", "orders", 1, "placed", Optional.empty(), data, 1, List.of(), stamp, Instant.MIN);
        var seen = new AtomicReference<Object>();
        var set = AtomicReference.class.getMethod("set", Object.class);

        ListenerMethod.of(seen, set, AtomicReference.class, ApplicationJson.of(mapper)).call(event, new Lead());

        assertThat(seen).hasValue(data);
    }
}
