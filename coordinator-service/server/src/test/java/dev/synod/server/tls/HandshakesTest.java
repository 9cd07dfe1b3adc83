package dev.synod.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Is each step of a handshake either run or closed, and the newest first? */
class HandshakesTest {

    private final List<Runnable> tasks = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final Handshakes handshakes = new Handshakes(tasks::add, nanos::get);
    private final List<String> story = new ArrayList<>();

    private void add(String name) {
        add(name, Handshakes.Stage.HELLO);
    }

    private void add(String name, Handshakes.Stage stage) {
        handshakes.add(stage, () -> story.add("ran " + name), () -> story.add("closed " + name), 3);
    }

    @Test
    void noFloodOfHellosOvertakesAHandshakeThatHasBegun() {
        add("begun", Handshakes.Stage.ANSWERED);
        List.of("a", "b", "c", "d").forEach(this::add);

        tasks.forEach(Runnable::run);

        assertThat(story).containsExactly("closed a", "closed b", "ran begun", "ran d", "ran c");
    }

    @Test
    void runsTheNewestFirstAndClosesTheOldestIfTooManyWait() {
        List.of("a", "b", "c", "d", "e").forEach(this::add);

        tasks.forEach(Runnable::run);

        assertThat(story).containsExactly("closed a", "closed b", "ran e", "ran d", "ran c");
    }

    @Test
    void closesThoseThatHaveWaitedTooLong() {
        add("old");
        nanos.set(1);
        add("new");
        nanos.set(Handshakes.LONGEST_WAIT.toNanos());

        tasks.forEach(Runnable::run);

        assertThat(story).containsExactly("ran new", "closed old");
    }
}
