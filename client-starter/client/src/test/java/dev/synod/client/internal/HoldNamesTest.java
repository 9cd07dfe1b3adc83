package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SessionSettings;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** No right covers the name of a hold of several locks. Can another caller guess it, and take it first? */
class HoldNamesTest {

    private final HandTimers timers = new HandTimers();
    private final ScriptedClient client = new ScriptedClient();

    @Test
    void aHoldOfSeveralLocksHasARandomEnd() {
        var keeper = new SessionKeeper(client, timers, timers, SessionSettings.of("p", Duration.ofSeconds(10)));
        keeper.start();
        timers.run();
        var locks = new SessionLocks(client, keeper, timers, timers);

        assertThatThrownBy(() -> locks.tryAcquireAll(new TreeSet<>(List.of("a", "b")), Duration.ZERO))
                .isInstanceOf(UnsupportedOperationException.class);

        assertThat(client.asked).anyMatch(request -> request.matches("acquire several as \\w{32}-[-0-9a-f]{36}"));
    }
}
