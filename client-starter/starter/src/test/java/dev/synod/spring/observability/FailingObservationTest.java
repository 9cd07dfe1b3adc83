package dev.synod.spring.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.HeldLock;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.SynodSession;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If a handler of the application throws, the caller never gets its lease. So it cannot end it either. */
class FailingObservationTest {

    private static final Map<String, Object> LEASE = Map.of("name", "ledger", "fencingToken", 7L, "isValid", true);

    private final List<String> calls = new ArrayList<>();
    private final ObservationRegistry registry = ObservationRegistry.create();

    /** Micrometer leaves a scope open if a handler throws at its end, and all registries of a thread share it. */
    @AfterEach
    void forgetTheScope() {
        registry.setCurrentObservationScope(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"close synod.lock", "stop synod.lock", "start synod.hold"})
    void aGrantedLockIsReleased(String step) {
        var granted = fake(Locks.class, Map.of("tryAcquire", Optional.of(fake(HeldLock.class, LEASE))));
        var locks = new ObservedLocks(granted, failingAt(step));

        assertThatThrownBy(() -> locks.tryAcquire("ledger", Duration.ZERO)).hasMessage(step);

        assertThat(calls).containsOnlyOnce("close");
    }

    @Test
    void aClaimedRunIsFinished() {
        var granted = fake(Runs.class, Map.of("tryClaim", new Runs.Claim.Granted(fake(ClaimedRun.class, LEASE))));
        var runs = new ObservedRuns(granted, failingAt("close synod.run"));

        assertThatThrownBy(() -> runs.claim("nightly", Instant.EPOCH, 1)).hasMessage("close synod.run");

        assertThat(calls).containsOnlyOnce("failed");
    }

    private Observations failingAt(String step) {
        registry.observationConfig().observationHandler(new FailingHandler(step));
        return new Observations(
                () -> registry, () -> null, () -> fake(SynodSession.class, Map.of("session", Optional.empty())));
    }

    /** Notes each call, and returns the answer for the method's name. */
    private <T> T fake(Class<T> type, Map<String, ?> answers) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, all) -> {
            calls.add(method.getName());
            return answers.get(method.getName());
        }));
    }

    private record FailingHandler(String step) implements ObservationHandler<Observation.Context> {

        @Override
        public void onStart(Observation.Context context) {
            reach("start " + context.getName());
        }

        @Override
        public void onScopeClosed(Observation.Context context) {
            reach("close " + context.getName());
        }

        @Override
        public void onStop(Observation.Context context) {
            reach("stop " + context.getName());
        }

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }

        private void reach(String reached) {
            if (reached.equals(step)) {
                throw new IllegalStateException(step);
            }
        }
    }
}
