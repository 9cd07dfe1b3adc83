package dev.synod.node;

import static dev.synod.api.clock.CausalContext.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.service.EventArchive;
import dev.synod.service.EventArchive.Page;
import dev.synod.service.EventBatch;
import dev.synod.service.EventFilter;
import dev.synod.service.EventJson;
import dev.synod.service.EventService;
import dev.synod.service.EventsRequest;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client waits for an event with its key, while a full topic trims the events that did not match. */
class FilteredPollTest {

    private final Table table = new Table(1);
    private final SessionId session = table.openSession();

    @BeforeEach
    void fillTheTopic() {
        submit(new Command.KeepEvents(3, 1 << 20));
        publish("a", "b", "c");
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"0", "3"})
    void getsTheEventHoweverManyOthersCameBefore(@Nullable String after) {
        var page = page(poll(after, () -> {
            publishSixOthers();
            publish("a", "mine", "b");
        }));

        assertThat(page.events()).extracting(StampedEvent::sequence).containsExactly(11L);
        assertThat(page.next()).isEqualTo(11);
    }

    @Test
    void endsWithItsOwnStartAsNextIfNothingMatched() {
        assertThat(page(poll("2", this::publishSixOthers))).isEqualTo(new EventBatch(List.of(), 2));
    }

    @Test
    void endsWithTheNewestSequenceIfItNamedNoStart() {
        assertThat(page(poll(null, this::publishSixOthers))).isEqualTo(new EventBatch(List.of(), 9));
    }

    @Test
    void getsNoEventBeforeAStartThatTheTopicHasNotReached() {
        var page = page(poll("5", () -> Stream.of("mine", "mine", "mine").forEach(this::publish)));

        assertThat(page.events()).extracting(StampedEvent::sequence).containsExactly(6L);
    }

    @Test
    void failsIfAnEventWasTrimmedBeforeItCouldBeSeen() {
        var result = poll("3", () -> publish("mine", "a", "b", "c"));

        assertThat(result).isInstanceOfSatisfying(
                Result.Failed.class, failed -> assertThat(failed.problem().status()).isEqualTo(410));
    }

    @Test
    void goesOnInTheArchiveIfTheTopicWasTrimmedDuringItsSearch() {
        var page = page(pollArchive(after -> {
            if (after == 0) {
                publishSixOthers();
                publish("mine");
            }
            return new Page(List.of(), after == 0 ? 9 : 15, Optional.empty());
        }));

        assertThat(page.events()).extracting(StampedEvent::sequence).containsExactly(16L);
    }

    @Test
    void asksToTryAgainIfItNeverCatchesUpWithTheArchive() {
        var result = pollArchive(after -> {
            publishSixOthers();
            return new Page(List.of(), after + 6, Optional.empty());
        });

        assertThat(result).isInstanceOfSatisfying(
                Result.Failed.class, failed -> assertThat(failed.problem().status()).isEqualTo(503));
    }

    @Test
    void failsIfTheArchiveEndsBeforeTheTopicBegins() {
        var result = pollArchive(after -> new Page(List.of(), 2, Optional.empty()));

        assertThat(result).isInstanceOfSatisfying(
                Result.Failed.class, failed -> assertThat(failed.problem().status()).isEqualTo(410));
    }

    /** Polls from the beginning, when the topic has only the events 7 to 9. */
    private Result<EventBatch> pollArchive(LongFunction<Page> pages) {
        publishSixOthers();
        var request = new RequestContext(EMPTY, new TableWaiter(table, () -> {}));
        return poll(table.president(), "0", Optional.of(new Pages(pages)), request);
    }

    private record Pages(LongFunction<Page> pages) implements EventArchive {

        @Override
        public Page page(TopicName topic, long after, EventFilter filter, int limit) {
            return pages.apply(after);
        }

        @Override
        public Optional<Position> end(String process) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<StampedEvent> find(Collection<EventId> ids) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<StampedEvent> knowing(StampedEvent event, int limit) {
            throw new UnsupportedOperationException();
        }
    }

    private Result<EventBatch> poll(@Nullable String after, Runnable meanwhile) {
        return poll(table.president(), after, new RequestContext(EMPTY, new TableWaiter(table, meanwhile)));
    }

    /** Waits up to a second for the key "mine" in the topic "orders". */
    static Result<EventBatch> poll(Node node, @Nullable String after, RequestContext request) {
        return poll(node, after, Optional.empty(), request);
    }

    private static Result<EventBatch> poll(
            Node node, @Nullable String after, Optional<EventArchive> archive, RequestContext request) {
        Optional<String> any = Optional.empty();
        var wanted = new EventsRequest(
                Optional.ofNullable(after), any, Optional.of("1s"), any, Optional.of("mine"), any, any, any, any);
        return new EventService(new NodeClient(node), new UnusedJson(), archive).read("orders", wanted, request);
    }

    private static EventBatch page(Result<EventBatch> result) {
        assertThat(result).isInstanceOf(Result.Ok.class);
        return ((Result.Ok<EventBatch>) result).body();
    }

    private void publishSixOthers() {
        publish("a", "b", "c");
        publish("a", "b", "c");
    }

    private void publish(String... keys) {
        var drafts = Stream.of(keys)
                .map(key -> new EventDraft("placed", Optional.of(key), EventContent.Json.of("{}"), List.of()))
                .toList();
        submit(new Command.Publish(session, new TopicName("orders"), drafts, Optional.empty()));
    }

    private void submit(Command command) {
        var answer = table.president().submit(command, Duration.ofSeconds(5));
        assertThat(table.wait(answer)).isInstanceOf(Answer.Done.class);
    }

    static final class UnusedJson implements EventJson {
        @Override
        public byte[] write(@Nullable Object data) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object read(byte[] json) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Object show(Object data) {
            throw new UnsupportedOperationException();
        }
    }
}
