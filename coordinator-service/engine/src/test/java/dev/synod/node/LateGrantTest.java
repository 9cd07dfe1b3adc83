package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.SessionInRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.paxos.MessageLimits;
import dev.synod.service.Deferred;
import dev.synod.service.LockService;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestContext;
import dev.synod.service.Requester;
import dev.synod.service.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A client waits for a lock, and its node hears of the grant, or of the wait, when the session is old or over. */
class LateGrantTest {

    private static final Duration WITHIN = Duration.ofSeconds(5);

    private final Table table = new Table(
            3,
            3,
            new Limits(
                    20_000, 512, 2_048, 20_000, new NodeSettings.Ledger(50_000, 4 << 20, 10_000), 8,
                    new MessageLimits(1 << 16, 1 << 18)));

    @Test
    void isNotReportedAsAHold() {
        var session = table.openSession();
        table.advance(Duration.ofSeconds(2));
        var behind = table.others(table.president()).getFirst();
        acquire(table.president(), "a", Optional.empty(), () -> {});

        var late = acquire(behind, "b", Optional.of("60s"), () -> {
            table.others(behind).forEach(node -> table.cut(node.status().self(), behind.status().self()));
            new LockService(new NodeClient(table.president()))
                    .release("ledger", "a", Optional.empty(), request(() -> {}))
                    .await();
            publish(session);
            table.advance(Duration.ofSeconds(10));
            assertThat(acquire(table.president(), "c", Optional.empty(), () -> {})).isInstanceOf(Result.Ok.class);
            table.others(behind).forEach(node -> table.mend(node.status().self(), behind.status().self()));
        });

        assertThat(late).isNotInstanceOf(Result.Ok.class);
    }

    @Test
    void norIfTheNodeHearsOfItJustAfterTheWait() {
        table.advance(Duration.ofSeconds(2));
        var behind = table.others(table.president()).getFirst();
        acquire(table.president(), "a", Optional.empty(), () -> {});
        var waiter = new TableWaiter(table, () -> {}, () -> {
            new LockService(new NodeClient(table.president()))
                    .release("ledger", "a", Optional.empty(), request(() -> {}))
                    .await();
            table.advance(Duration.ofMillis(200));
            table.others(behind).forEach(node -> table.cut(node.status().self(), behind.status().self()));
            table.advance(Duration.ofSeconds(10));
            assertThat(acquire(table.president(), "c", Optional.empty(), () -> {})).isInstanceOf(Result.Ok.class);
        });

        var late = new LockService(new NodeClient(behind))
                .acquire("ledger", "b", keepsItsPlace("2s", "500ms"), new RequestContext(CausalContext.EMPTY, waiter))
                .await();

        assertThat(late).isNotInstanceOf(Result.Ok.class);
    }

    @Test
    void norIfTheLockWasFree() {
        table.advance(Duration.ofSeconds(2));
        var president = table.president();

        var late = acquireAtDeafFollower(body("b", Optional.of("60s")), () -> {
            table.advance(Duration.ofMillis(100));
            assertThat(acquire(president, "a", Optional.empty(), () -> {})).isInstanceOf(Result.Failed.class);
            table.advance(Duration.ofSeconds(10));
            assertThat(acquire(president, "c", Optional.empty(), () -> {})).isInstanceOf(Result.Ok.class);
        });

        assertThat(late).isNotInstanceOf(Result.Ok.class);
    }

    @Test
    void norIfTheRequestIsRepeatedJustBeforeTheHoldExpires() {
        table.advance(Duration.ofSeconds(2));
        var president = table.president();
        var body = keepsItsPlace("30s", "60s");
        assertThat(begin(president, "b", body, request(() -> {})).await()).isInstanceOf(Result.Ok.class);
        table.advance(Duration.ofMillis(29_500));

        var late = acquireAtDeafFollower(body, () -> {
            table.advance(Duration.ofSeconds(2));
            assertThat(acquire(president, "c", Optional.empty(), () -> {})).isInstanceOf(Result.Ok.class);
        });

        assertThat(late).isNotInstanceOf(Result.Ok.class);
    }

    @Test
    void aRepeatedRequestDoesNotExtendItsHold() {
        table.advance(Duration.ofSeconds(2));
        var president = table.president();
        var body = keepsItsPlace("30s", "60s");
        assertThat(begin(president, "b", body, request(() -> {})).await()).isInstanceOf(Result.Ok.class);
        table.advance(Duration.ofSeconds(25));

        assertThat(begin(president, "b", body, request(() -> {})).await()).isInstanceOf(Result.Ok.class);
        table.advance(Duration.ofSeconds(7));

        assertThat(acquire(president, "c", Optional.empty(), () -> {})).isInstanceOf(Result.Ok.class);
    }

    @Test
    void aRepeatedWaitRenewsItsSessionInTime() {
        table.advance(Duration.ofSeconds(2));
        var president = table.president();
        acquire(president, "a", Optional.empty(), () -> {});
        begin(president, "b", keepsItsPlace("9s", "100ms"), request(() -> {})).await();
        table.advance(Duration.ofSeconds(7));

        assertThat(begin(president, "b", keepsItsPlace("9s", "4s"), request(() -> {})).await())
                .isInstanceOf(Result.Ok.class);
    }

    @Test
    void soDoesAWaitThatBeginsLate() {
        table.advance(Duration.ofSeconds(2));
        acquire(table.president(), "a", Optional.empty(), () -> {});

        var late = acquireAtDeafFollower(keepsItsPlace("9s", "11s"), () -> table.advance(Duration.ofSeconds(7)));

        assertThat(late).isInstanceOf(Result.Ok.class);
    }

    @Test
    void aKnownCallerLeavesTheQueueAlsoWhenItsTimeIsOver() {
        table.advance(Duration.ofSeconds(2));
        var president = table.president();
        acquire(president, "a", Optional.empty(), () -> {});
        var impatient = new TableWaiter(table, () -> {}) {
            private final long givesUp = nanos() + Duration.ofMillis(800).toNanos();

            @Override
            public Duration limit(Duration within) {
                return Duration.ofNanos(Math.clamp(givesUp - nanos(), 0, within.toNanos()));
            }
        };
        var caller = Optional.of(new Requester("shop", Optional.empty(), (session, owner) -> false));
        Optional<String> none = Optional.empty();
        var open = new SessionInRequest(Optional.of("p"), Optional.of("10m"), Optional.empty(), Optional.of("key"));
        var wait = Optional.of("30s");
        var body = new HoldRequest(
                none, none, none, none, Optional.empty(), none, wait, Optional.empty(), Optional.of(open));

        var answer = begin(president, "b", body,
                new RequestContext(CausalContext.EMPTY, none, impatient, RequestContext.TopicAccess.ALL, caller));

        assertThat(answer.await()).isInstanceOfSatisfying(Result.Failed.class, failed ->
                assertThat(failed.problem().type()).isEqualTo(ProblemType.LOCK_UNAVAILABLE.urn()));
        assertThat(table.wait(president.read(state -> state.lock(new LockName("ledger")).waiting().size(), WITHIN)))
                .isInstanceOfSatisfying(Answer.Done.class, waiting -> assertThat(waiting.value()).isEqualTo(0));
    }

    /** Asks for the hold {@code b} at a follower that hears nothing until {@code meanwhile} is over. */
    private Result<Hold> acquireAtDeafFollower(HoldRequest body, Runnable meanwhile) {
        var behind = table.others(table.president()).getFirst();
        var others = table.others(behind);
        others.forEach(node -> table.cutOneWay(node.status().self(), behind.status().self()));
        var late = begin(behind, "b", body, request(() -> {}));
        meanwhile.run();
        others.forEach(node -> table.mend(node.status().self(), behind.status().self()));
        return late.await();
    }

    private static HoldRequest keepsItsPlace(String ttl, String wait) {
        return new HoldRequest(
                Optional.empty(), Optional.of(ttl), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.of(wait), Optional.of(true));
    }

    private Result<?> acquire(Node node, String hold, Optional<String> wait, Runnable meanwhile) {
        return begin(node, hold, body(hold, wait), request(meanwhile)).await();
    }

    private static HoldRequest body(String hold, Optional<String> wait) {
        return new HoldRequest(
                Optional.empty(), Optional.of(hold.equals("b") ? "2s" : "1h"), Optional.empty(), Optional.empty(),
                Optional.empty(), Optional.empty(), wait, Optional.empty());
    }

    private Deferred<Result<Hold>> begin(Node node, String hold, HoldRequest body, RequestContext request) {
        return new LockService(new NodeClient(node)).acquire("ledger", hold, body, request);
    }

    private void publish(SessionId session) {
        for (int event = 0; event < 60; event++) {
            var draft = new EventDraft("bulk", Optional.empty(), new EventContent.Json(new byte[20_000]), List.of());
            var publish = new Command.Publish(session, new TopicName("bulk"), List.of(draft), Optional.empty());
            assertThat(table.wait(table.president().submit(publish, WITHIN))).isInstanceOf(Answer.Done.class);
        }
    }

    private RequestContext request(Runnable meanwhile) {
        return new RequestContext(CausalContext.EMPTY, new TableWaiter(table, meanwhile));
    }
}
