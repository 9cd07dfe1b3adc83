package dev.synod.server.transport;

import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * Limits the memory of all answers that wait for callers to read them. The caller with the largest backlog loses its
 * waiting messages first, and then its connection. Any thread may use it.
 */
final class AnswerBudget {

    /** The backlogs are added up again after this part of the limit was sent. */
    private static final int PART = 8;

    private final long most = Math.clamp(Runtime.getRuntime().maxMemory() / 8, 24 << 20, 64 << 20);
    private final Set<IncomingStream> streams = new HashSet<>();
    private long unchecked;

    /** Counts the backlog of a stream until its connection is closed. */
    synchronized void add(IncomingStream stream) {
        streams.add(stream);
        var _ = stream.channel().closeFuture().addListener(_ -> remove(stream));
    }

    private synchronized void remove(IncomingStream stream) {
        streams.remove(stream);
    }

    /** Call this with the size of each answer, after it was sent. */
    synchronized void sent(long bytes) {
        unchecked += bytes;
        if (unchecked > most / PART) {
            unchecked = 0;
            makeRoom();
        }
    }

    private void makeRoom() {
        long backlogs = streams.stream().mapToLong(IncomingStream::backlog).sum();
        while (backlogs > most && !streams.isEmpty()) {
            var fullest = streams.stream().max(Comparator.comparingLong(IncomingStream::backlog)).orElseThrow();
            backlogs -= fullest.backlog();
            if (fullest.dropWaiting()) {
                backlogs += fullest.backlog();
            } else {
                streams.remove(fullest);
                var _ = fullest.channel().close();
            }
        }
    }
}
