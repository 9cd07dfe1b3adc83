package dev.synod.server.rest.http;

import java.io.IOException;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the memory that answers keep while their clients read slowly, or not at all. An answer keeps its events in
 * memory, also if the state has deleted them since.
 *
 * <p>If the answers in progress are too large together, slow clients are disconnected, the one that came first before
 * the others. The largest answer does not count, so a backup may take its time.
 */
public final class UnreadAnswers {

    /** After this time, a client that still keeps a thread waiting is slow. */
    private static final long USUAL_NANOS = Duration.ofSeconds(1).toNanos();

    private record Unread(ClientConnection client, long bytes, long began) {}

    /** Writes to a client. */
    public interface Writing {

        void run() throws IOException;
    }

    private final long most;
    private final LongSupplier nanos;
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong taken = new AtomicLong();

    /** In the order in which they began. */
    private final NavigableMap<Long, Unread> answers = new ConcurrentSkipListMap<>();

    /** @param most in bytes */
    public UnreadAnswers(long most) {
        this(most, System::nanoTime);
    }

    UnreadAnswers(long most, LongSupplier nanos) {
        this.most = most;
        this.nanos = nanos;
    }

    /**
     * Writes an answer that keeps so many bytes in memory.
     *
     * @throws IOException if the client has gone, or was too slow
     */
    public void write(ClientConnection client, long bytes, Writing writing) throws IOException {
        long number = numbers.incrementAndGet();
        long now = nanos.getAsLong();
        answers.put(number, new Unread(client, bytes, now));
        try {
            if (taken.addAndGet(bytes) > most) {
                makeRoom(now);
            }
            writing.run();
        } finally {
            forget(number);
        }
    }

    private void makeRoom(long now) {
        for (var entry : answers.entrySet()) {
            var answer = entry.getValue();
            if (now - answer.began() < USUAL_NANOS || taken.get() - largest() <= most) {
                return;
            }
            boolean isHuge = answer.bytes() > most && answer.bytes() == largest();
            if (!isHuge && answer.client().isAwaited() && forget(entry.getKey())) {
                answer.client().disconnect();
            }
        }
    }

    private long largest() {
        return answers.values().stream().mapToLong(Unread::bytes).max().orElse(0);
    }

    private boolean forget(long number) {
        var answer = answers.remove(number);
        if (answer != null) {
            taken.addAndGet(-answer.bytes());
        }
        return answer != null;
    }
}
