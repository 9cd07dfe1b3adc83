package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.service.LockService;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Reads run on the node's loop, so all requests wait for them. These tests count allocated bytes, which do not depend
 * on the speed of the machine.
 */
class ReadCostTest {

    private static final TopicName ORDERS = new TopicName("orders");

    private final Table table = new Table(1);
    private final SessionId session = table.openSession();
    private final LockService locks = new LockService(new NodeClient(table.president()));
    private final RequestContext request = new RequestContext(CausalContext.EMPTY, new TableWaiter(table, () -> {}));

    @Test
    void aCheckOfATokenDoesNotDependOnTheQueue() {
        var token = join("holder").fencingToken().map(String::valueOf);
        Runnable check = () -> assertThat(locks.check("ledger", token, request).await()).isInstanceOf(Result.Ok.class);
        long alone = bytesOf(check);

        for (int waiter = 0; waiter < 900; waiter++) {
            join("waiter-" + waiter);
        }

        assertThat(bytesOf(check)).isLessThan(2 * alone);
    }

    @Test
    void theContextOfAPageDoesNotGrowWithTheSquareOfItsPublishers() {
        for (int publisher = 0; publisher < 1_000; publisher++) {
            publish(table.openSession());
        }
        long quarter = bytesOfContext(250);

        assertThat(bytesOfContext(1_000)).isLessThan(8 * quarter);
    }

    @Test
    void anEventThatDoesNotMatchCostsTheSameWhateverTheReaderKnows() {
        var known = new TreeMap<String, Long>();
        for (int publisher = 0; publisher < 500; publisher++) {
            var other = table.openSession();
            publish(other);
            known.put(other.toString(), 1L);
        }
        long usual = bytesOfEventBesideReader(CausalContext.EMPTY);

        assertThat(bytesOfEventBesideReader(new CausalContext(new LamportClock(1), VectorClock.from(known))))
                .isLessThan(2 * usual);
    }

    private long bytesOfEventBesideReader(CausalContext known) {
        var bytes = new ArrayList<Long>();
        var waiter = new TableWaiter(table, () -> bytes.add(bytesOf(() -> publish(session))));
        assertThat(FilteredPollTest.poll(table.president(), "0", new RequestContext(known, waiter)))
                .isInstanceOf(Result.Ok.class);
        return bytes.getFirst();
    }

    private long bytesOfContext(int events) {
        return bytesOf(() -> table.wait(table.president()
                .readLocally(state -> state.known(CausalContext.EMPTY, state.topics().events(ORDERS, 0, events)))));
    }

    private Hold join(String hold) {
        Optional<String> none = Optional.empty();
        var body = new HoldRequest(
                Optional.of(session.toString()), none, none, none, Optional.empty(), none, none, Optional.of(true));
        return ((Result.Ok<Hold>) locks.acquire("ledger", hold, body, request).await()).body();
    }

    private void publish(SessionId by) {
        var draft = new EventDraft("placed", Optional.empty(), EventContent.Json.of("{}"), List.of());
        var publish = new Command.Publish(by, ORDERS, List.of(draft), Optional.empty());
        table.wait(table.president().submit(publish, Duration.ofSeconds(5)));
    }

    /** The least of several runs: the first one loads classes, and others may meet a heartbeat. */
    private static long bytesOf(Runnable work) {
        var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return LongStream.range(0, 5)
                .map(run -> {
                    long before = thread.getCurrentThreadAllocatedBytes();
                    work.run();
                    return thread.getCurrentThreadAllocatedBytes() - before;
                })
                .min()
                .orElseThrow();
    }
}
