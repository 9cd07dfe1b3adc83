package dev.synod.node.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Does the president's count forget what has ended, and nothing else? */
class ExpirationsTest {

    private static final Duration TTL = Duration.ofMinutes(10);

    private final Expirations expirations = new Expirations();

    private static SessionId session(int number) {
        return new SessionId(new ProcessName("p"), new Position(number));
    }

    @Test
    void remembersNoSessionThatEndedLongBeforeItsTime() {
        expirations.start(0);
        for (int i = 1; i <= 100_000; i++) {
            expirations.onChange(new StateChange.SessionBegan(session(i), TTL), i);
            if (i % 1_000 != 0) {
                expirations.onChange(new StateChange.SessionOver(session(i)), i);
            }
        }

        assertThat(expirations.deadlines()).isLessThan(2_000);
        long late = TTL.toNanos() + 100_000;
        assertThat(Stream.generate(() -> expirations.takeExpired(late)).takeWhile(Optional::isPresent))
                .as("those that live on are ended in time")
                .hasSize(100);
    }

    @Test
    void aHoldThatAsksAgainAndAgainHasFewDeadlines() {
        expirations.start(0);
        long now = 0;
        for (int i = 1; i <= 50_000; i++) {
            now += TTL.toNanos() / 3_000;
            expirations.onChange(
                    new StateChange.HoldWaits(new LockName("ledger"), new HoldName("h"), new AttemptId(i), TTL), now);
            assertThat(expirations.takeExpired(now)).isEmpty();
        }

        assertThat(expirations.deadlines()).isLessThan(2_000);
        assertThat(expirations.takeExpired(now + TTL.plusSeconds(1).toNanos())).isPresent();
    }

    /** The ages count only for the presidency that opens next. A snapshot brought this node past that opening. */
    @Test
    void theAgesOfAnEarlierHandOverDoNotCountAfterASnapshot() {
        expirations.onAges(new SessionAges(new TreeMap<>(Map.of(new Position(1), TTL))));
        expirations.replaceAll(List.of(new StateChange.SessionBegan(session(1), TTL)), 0);

        expirations.start(0);

        assertThat(expirations.takeExpired(TTL.toNanos() - 1)).isEmpty();
    }

    /** All of them get the same time for their clients to find the new president. */
    @Test
    void sessionsThatAreOverdueAfterAHandOverEndInTheOrderOfTheirOldDeadlines() {
        var ages = new TreeMap<Position, Duration>();
        for (int i = 1; i <= 7; i++) {
            expirations.onChange(new StateChange.SessionBegan(session(i), TTL), 0);
            ages.put(new Position(i), TTL.plusMillis(100L * (3 * i % 7 - 3)));
        }
        expirations.onAges(new SessionAges(ages));

        expirations.start(0);

        long second = Duration.ofSeconds(1).toNanos();
        assertThat(expirations.takeExpired(second - 1)).isEmpty();
        assertThat(Stream.generate(() -> expirations.takeExpired(second)).takeWhile(Optional::isPresent))
                .map(end -> end.orElseThrow().getValue())
                .containsExactlyElementsOf(Stream.of(2, 4, 6, 1, 3, 5, 7)
                        .map(number -> new Command.ExpireSession(session(number)))
                        .toList());
    }
}
