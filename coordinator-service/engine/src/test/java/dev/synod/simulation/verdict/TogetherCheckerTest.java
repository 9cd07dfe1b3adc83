package dev.synod.simulation.verdict;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.LockView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.simulation.history.Operation.Result.SawTogether;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two locks, in whose queues the same two names wait in opposite orders. */
class TogetherCheckerTest {

    private static final SessionId SESSION = new SessionId(new ProcessName("anna"), new Position(1));
    private static final LockName LEFT = new LockName("left");
    private static final LockName RIGHT = new LockName("right");
    private static final List<LockView> CROSSED = List.of(queue(LEFT, "a", "b"), queue(RIGHT, "b", "a"));

    @Test
    void holdsOfBothLocksWaitInACircle() {
        var seen = new SawTogether(CROSSED, List.of(ofBoth("a"), ofBoth("b")));

        assertThatThrownBy(() -> check(seen)).hasMessageContaining("NO_DEADLOCK");
    }

    @Test
    void holdsOfOneLockThatShareANameDoNot() {
        assertThatCode(() -> check(new SawTogether(CROSSED, List.of()))).doesNotThrowAnyException();
    }

    private static void check(SawTogether seen) {
        TogetherChecker.check(seen, "a test");
    }

    private static LockView queue(LockName lock, String first, String second) {
        var held = new HoldView.State.Held(new FencingToken(2), new Position(2), Instant.EPOCH);
        var waiting = List.of(hold(lock, first, waiting()), hold(lock, second, waiting()));
        return new LockView(lock, List.of(hold(lock, "holder", held)), waiting, Optional.empty());
    }

    private static HoldView hold(LockName lock, String name, HoldView.State state) {
        return new HoldView(lock, new HoldName(name), SESSION, LockMode.EXCLUSIVE, state);
    }

    private static MultiHoldView ofBoth(String name) {
        var shares = List.of(
                new MultiHoldView.Share(LEFT, LockMode.EXCLUSIVE), new MultiHoldView.Share(RIGHT, LockMode.EXCLUSIVE));
        return new MultiHoldView(new HoldName(name), SESSION, shares, waiting());
    }

    private static HoldView.State waiting() {
        return new HoldView.State.Waiting(0);
    }
}
