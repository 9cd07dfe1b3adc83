package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.Node;
import dev.synod.node.Table;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Do the ends of many sessions leave time for those that live on? */
class ExpiryProposerTest {

    private static final Duration TTL = Duration.ofSeconds(2);
    private static final Duration WITHIN = Duration.ofSeconds(10);

    private final Table table = new Table(3);
    private final Node president;

    ExpiryProposerTest() {
        table.openSession(); // waits for the election
        president = table.president();
    }

    private static Command hold(SessionId session, int number) {
        return new Command.Acquire(
                new LockName(session.opened().number() + "-" + number),
                new HoldName("h"),
                new Command.Owner.InSession(session),
                LockMode.EXCLUSIVE,
                Duration.ZERO,
                new Command.Waiting.AtMost(WITHIN),
                new AttemptId(1));
    }

    private static Command run(SessionId session, int number) {
        var job = new JobName("job-" + session.opened().number());
        return new Command.ClaimRun(job, Instant.ofEpochSecond(number), session, "runner", 1);
    }

    /** Lets sessions that own so much expire at once. Returns how many ended together, each time, for 200 ms. */
    private List<Long> expireTogether(int count, int owned, BiFunction<SessionId, Integer, Command> take) {
        var sessions = Stream.generate(() -> table.openSession(TTL)).limit(count).toList();
        sessions.forEach(session -> table.wait(CompletableFuture.allOf(IntStream.range(0, owned)
                .mapToObj(number -> president.submit(take.apply(session, number), WITHIN))
                .toArray(CompletableFuture<?>[]::new))));
        table.wait(CompletableFuture.allOf(sessions.stream()
                .map(session -> president.renew(session, state -> true, WITHIN))
                .toArray(CompletableFuture<?>[]::new)));
        table.delay(Duration.ofMillis(2));
        var together = new ArrayList<Long>();
        for (long left = TTL.plusMillis(200).toMillis(); left > 0; left--) {
            long before = expired();
            table.advance(Duration.ofMillis(1));
            if (expired() > before) {
                together.add(expired() - before);
            }
        }
        return together;
    }

    private long expired() {
        return president.counters().expiries().number();
    }

    /** If each waited for a heartbeat, clients could open sessions faster than they end, until all get 429. */
    @Test
    void largeSessionsEndOneAfterTheOtherWithoutAPause() {
        assertThat(expireTogether(8, 1_000, ExpiryProposerTest::hold)).hasSize(8).containsOnly(1L);
    }

    @Test
    void claimedRunsCountAsHoldsDo() {
        assertThat(expireTogether(3, 1_000, ExpiryProposerTest::run)).containsExactly(1L, 1L, 1L);
    }

    @Test
    void smallSessionsEndTogether() {
        assertThat(expireTogether(100, 1, ExpiryProposerTest::hold)).containsExactly(100L);
    }

    /** The president waits four patience times for the outcome of its own commands. */
    @Test
    void anExpiryThatIsChosenLateIsCounted() {
        table.openSession(TTL);
        table.lose(message -> message instanceof PeerMessage.Consensus(Message.Accept accept));
        table.advance(TTL.plusSeconds(2));
        assertThat(expired()).isZero();

        table.lose(message -> false);
        table.advance(Duration.ofSeconds(2));

        assertThat(expired()).isOne();
    }
}
