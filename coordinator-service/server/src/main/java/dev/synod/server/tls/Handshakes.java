package dev.synod.server.tls;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of TLS handshakes on a few threads of their own. Anybody can ask for a handshake, and it takes as much
 * processor time as dozens of requests. Virtual threads begin in order, so among them it would keep requests waiting.
 * On the transport's thread, it would delay heartbeats and votes.
 *
 * <p>Handshakes that have begun go on first. Of the hellos, the newest runs first, so a client that comes after a flood
 * does not wait for it. The oldest steps are dropped if too many wait: their clients have most likely given up.
 */
public final class Handshakes {

    static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

    private final Deque<Step> hellos = new ArrayDeque<>();
    private final Deque<Step> answered = new ArrayDeque<>();
    private final Executor threads;
    private final LongSupplier nanos;

    /** How far a handshake is. */
    public enum Stage {
        HELLO,
        /** The server has answered the hello, which is most of its work. */
        ANSWERED;

        /** The stage of a server's engine, which is null before the hello. */
        public static Stage of(@Nullable SSLEngine engine) {
            return engine == null || engine.getHandshakeSession() == null ? HELLO : ANSWERED;
        }
    }

    private record Step(Runnable work, Runnable close, long since) {}

    private static final class Worker extends Thread {

        private Worker(Runnable work) {
            super(work, "synod-tls");
            setDaemon(true);
        }
    }

    /** Uses half of the processors at most. Its threads end when they have no work. */
    public Handshakes() {
        this(threads(Math.max(1, Runtime.getRuntime().availableProcessors() / 2)), System::nanoTime);
    }

    Handshakes(Executor threads, LongSupplier nanos) {
        this.threads = threads;
        this.nanos = nanos;
    }

    private static Executor threads(int count) {
        var pool = new ThreadPoolExecutor(count, count, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Worker::new);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * Runs either {@code work} or {@code close} later.
     *
     * @param most how many steps may wait
     */
    public void add(Stage stage, Runnable work, Runnable close, int most) {
        Optional<Step> oldest;
        synchronized (this) {
            (stage == Stage.HELLO ? hellos : answered).addFirst(new Step(work, close, nanos.getAsLong()));
            oldest = hellos.size() + answered.size() > most
                    ? Optional.of((hellos.isEmpty() ? answered : hellos).removeLast())
                    : Optional.empty();
        }
        // So there is one task for each step that waits.
        oldest.ifPresentOrElse(dropped -> dropped.close().run(), () -> threads.execute(this::runNext));
    }

    private synchronized Step takeNext() {
        return answered.isEmpty() ? hellos.removeFirst() : answered.removeFirst();
    }

    private void runNext() {
        var step = takeNext();
        if (nanos.getAsLong() - step.since() < LONGEST_WAIT.toNanos()) {
            step.work().run();
        } else {
            step.close().run();
        }
    }
}
