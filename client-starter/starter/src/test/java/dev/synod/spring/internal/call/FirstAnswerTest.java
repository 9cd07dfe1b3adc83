package dev.synod.spring.internal.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.client.internal.MachineTimers;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.leader.ElectionRegistry;
import dev.synod.spring.internal.leader.PlainElections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Does a call in the first second wait until the cluster has said who leads, and no longer than it should? */
@Timeout(60)
class FirstAnswerTest {

    private static final @Nullable Object[] NOTHING = {};
    private static final Duration LONG = Duration.ofMinutes(10);

    private final Undecided candidacy = new Undecided();
    private final ElectionRegistry registry = new ElectionRegistry(() -> PlainElections.of(election -> candidacy));
    private final ElectionParticipation seed = registry.of("seed");

    @Test
    void whoLeadsIsAwaited() throws Exception {
        registry.start(new MachineTimers(), LONG);
        var call = inAnotherThread();
        candidacy.asked.join();
        assertThat(call).isNotDone();

        candidacy.decide(true);

        assertThat(call.join()).isPresent();
        assertThat(seed.waits()).isFalse();
    }

    @Test
    void whoDoesNotLeadIsToldSo() {
        registry.start(new MachineTimers(), LONG);
        var call = inAnotherThread();
        candidacy.asked.join();

        candidacy.decide(false);

        assertThat(call.join()).isEmpty();
        assertThat(seed.refused()).isEqualTo(1);
    }

    /** One wait for each start, not one for each call: a scheduler would hang for ever. */
    @Test
    void afterItsTimeNobodyWaitsAgain() {
        registry.start(new MachineTimers(), Duration.ofMillis(1));
        assertThat(seed.enter(NOTHING)).isEmpty();
        assertThat(seed.waits()).isFalse();
        assertThat(seed.enter(NOTHING)).isEmpty();
    }

    @Test
    void aStopLetsNobodyWait() {
        registry.start(new MachineTimers(), LONG);
        var call = inAnotherThread();
        candidacy.asked.join();

        assertThat(registry.end(LONG)).isEmpty();

        assertThat(call.join()).isEmpty();
        assertThat(seed.enter(NOTHING)).as("a call after the end").isEmpty();
    }

    @Test
    void beforeTheStartNobodyWaitsAndNobodyStands() {
        assertThat(seed.enter(NOTHING)).isEmpty();
        assertThat(candidacy.asked).isNotDone();
    }

    private CompletableFuture<Optional<? extends Lease>> inAnotherThread() {
        var entered = new CompletableFuture<Optional<? extends Lease>>();
        new Thread(() -> entered.complete(seed.enter(NOTHING))).start();
        return entered;
    }

    /** A candidacy of which the cluster has said nothing yet. */
    private static final class Undecided implements PlainElections.PlainCandidacy {

        private final CompletableFuture<Boolean> asked = new CompletableFuture<>();
        private final List<Runnable> waiting = new ArrayList<>();
        private volatile Optional<Leadership> lead = Optional.empty();

        void decide(boolean leads) {
            lead = leads ? Optional.of(new Lead()) : Optional.empty();
            waiting.forEach(Runnable::run);
        }

        @Override
        public boolean isDecided() {
            return false;
        }

        @Override
        public void onDecided(Runnable action) {
            waiting.add(action);
            asked.complete(true);
        }

        @Override
        public String election() {
            return "seed";
        }

        @Override
        public boolean stands() {
            return true;
        }

        @Override
        public Optional<Leadership> leadership() {
            return lead;
        }

        @Override
        public Optional<String> leader() {
            return Optional.empty();
        }

        @Override
        public void onGranted(Consumer<Leadership> listener) {}

        @Override
        public void withdraw() {}

        @Override
        public void standAgain() {}
    }

    private record Lead() implements Leadership {

        @Override
        public String name() {
            return "seed";
        }

        @Override
        public long fencingToken() {
            return 1;
        }

        @Override
        public boolean isValid() {
            return true;
        }

        @Override
        public Duration remaining() {
            return LONG;
        }

        @Override
        public void onLost(Runnable action) {}
    }
}
