package dev.synod.spring.boot;

import dev.synod.client.SynodSession.State;
import dev.synod.client.internal.Backoff;
import dev.synod.client.internal.SessionKeeper;
import dev.synod.client.internal.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why there is no session: after one second, and then less and less often. */
final class MissingSessionLogger {

    private static final Logger LOG = LoggerFactory.getLogger(MissingSessionLogger.class);
    /** Only for a process that never had a session: later, somebody has started a server. */
    static final String START_A_SERVER =
            ". If no server runs, start one with './synod server', or set synod.client.endpoints";

    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

    private final SessionKeeper session;
    private final Timers timers;
    private final Supplier<?> asked;
    private final String remedy;
    private Optional<Timers.Timer> next = Optional.empty();
    private long begun;

    MissingSessionLogger(SessionKeeper session, Timers timers, Supplier<?> asked, String remedy) {
        this.session = session;
        this.timers = timers;
        this.asked = asked;
        this.remedy = remedy;
        session.onChange(this::changed);
    }

    /** Starts logging, until the session's state changes. */
    synchronized void begin() {
        begun = timers.nanos();
        schedule(1);
    }

    private synchronized void changed(State state) {
        next.ifPresent(Timers.Timer::cancel);
        if (state == State.EXPIRED) {
            begin();
        }
    }

    private void schedule(int line) {
        next = Optional.of(timers.after(PAUSES.after(line), () -> say(line)));
    }

    private synchronized void say(int line) {
        var state = session.state();
        if (state == State.CONNECTING || state == State.EXPIRED) {
            LOG.info(
                    "no session with Synod for {} s, still trying {}: {}{}",
                    Duration.ofNanos(timers.nanos() - begun).toSeconds(),
                    asked.get(),
                    session.lastFailure(),
                    state == State.CONNECTING ? remedy : "");
            schedule(line + 1);
        }
    }
}
