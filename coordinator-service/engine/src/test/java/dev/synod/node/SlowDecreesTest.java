package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One decree is quick, but hundreds can be chosen at once: for example the ends of sessions with many holds. */
class SlowDecreesTest {

    private static final Duration WITHIN = Duration.ofSeconds(10);
    private static final Duration EACH = Duration.ofMillis(20);
    private static final Command CLOSE = new Command.CloseSession(SessionId.parse("nobody@1"));

    private final Table table = new Table(3);
    private final SessionId session = table.openSession(Duration.ofSeconds(1));
    private final Node president = table.president();

    /** The president answers while it applies a decree. So the answer can let the time pass that this takes. */
    private CompletableFuture<Void> submitThreeSecondsOfWork() {
        var self = president.status().self();
        return CompletableFuture.allOf(
                Stream.generate(() -> president.submit(CLOSE, WITHIN).thenRun(() -> table.keepBusy(self, EACH)))
                        .limit(150)
                        .toArray(CompletableFuture<?>[]::new));
    }

    private boolean isOpen() {
        return table.wait(president.read(state -> state.session(session).isPresent(), WITHIN))
                        instanceof Answer.Done<Boolean> done
                && done.value();
    }

    @Test
    void thePresidentStaysInOffice() {
        var ballot = president.status().ballot();

        table.wait(submitThreeSecondsOfWork());
        table.advance(Duration.ofSeconds(4));

        assertThat(table.all()).allMatch(node -> node.status().ballot().equals(ballot));
    }

    /** No keep-alive is answered before the decrees are applied, so a client cannot send its next one. */
    @Test
    void theTimeDoesNotCountAgainstSessions() {
        table.wait(submitThreeSecondsOfWork());
        table.advance(Duration.ofMillis(300));
        assertThat(isOpen()).isTrue();

        table.advance(Duration.ofSeconds(2));
        assertThat(isOpen()).isFalse();
    }

    /** A single node chooses its next decrees in the turn that applies the last ones, so it is always behind. */
    @Test
    void aSessionEndsUnderSteadyLoad() {
        var alone = new Table(1);
        var dead = alone.openSession(Duration.ofSeconds(2));
        for (int client = 0; client < 110; client++) {
            submitAgainAndAgain(alone);
        }

        alone.advance(Duration.ofSeconds(3));

        var found = alone.wait(alone.node(1).readLocally(state -> state.session(dead).isPresent()));
        assertThat(found).isInstanceOfSatisfying(Answer.Done.class, done -> assertThat(done.value()).isEqualTo(false));
    }

    private static void submitAgainAndAgain(Table alone) {
        var unused = alone.node(1).submit(CLOSE, WITHIN).thenRun(() -> {
            alone.keepBusy(new NodeId(1), Duration.ofMillis(2));
            submitAgainAndAgain(alone);
        });
    }
}
