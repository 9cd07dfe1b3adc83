package dev.synod.node.consensus;

import dev.synod.node.port.Journal;
import dev.synod.node.port.NodePorts;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.Effect.Send;
import dev.synod.paxos.PaxosInvariant;
import dev.synod.paxos.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/**
 * Writes records to the journal, and holds each message back until all binding records before it are durable (invariant
 * PERSIST_FIRST). That includes a message for which nothing was written: it may repeat what an earlier record says.
 *
 * <p>If syncs take long enough, they run in the journal's own thread, one at a time. The loop works on meanwhile, and
 * this class keeps its new records for the next sync. See decision 16.
 */
final class JournalWriter {

    /** A message that may be sent when so many binding records are durable. */
    private record Held(Send send, long after) {}

    /** How a sync ended; not durable if the disk is full. */
    private record Result(boolean isDurable, long nanos) {}

    private final NodePorts ports;
    private final Journal journal;
    private final DiskSpeed speed;
    private final long heartbeat;
    private final LongConsumer synced;
    private final Runnable wake;
    private final ArrayDeque<Held> messages = new ArrayDeque<>();
    private final List<Persist> nextBatch = new ArrayList<>();
    private Optional<Sync> running = Optional.empty();

    /** How many binding records were appended since the start, and how many of them are durable. */
    private long appended;

    private long durable;
    private boolean isDiskFull;
    private boolean isPostponed;
    private long triedAt;

    /**
     * @param heartbeat the interval between heartbeats, in nanoseconds
     * @param synced gets the nanoseconds that each sync took, on the loop
     * @param wake causes another turn; any thread may call it
     */
    JournalWriter(NodePorts ports, DiskSpeed speed, long heartbeat, LongConsumer synced, Runnable wake) {
        this.ports = ports;
        this.speed = speed;
        this.heartbeat = heartbeat;
        this.synced = synced;
        this.wake = wake;
        journal = ports.journal();
    }

    void append(Persist record) {
        if (running.isPresent()) {
            nextBatch.add(record);
        } else {
            journal.append(record);
        }
        appended += record.binding() ? 1 : 0;
    }

    /** Treats all records so far as binding, also for the messages that are held already. */
    void bindAll() {
        appended++;
        for (int left = messages.size(); left > 0; left--) {
            hold(messages.remove().send());
        }
    }

    void hold(Send send) {
        messages.add(new Held(send, appended));
    }

    /** Removes and returns the messages that may be sent now. This is the only way out for a message. */
    List<Send> takeSendable() {
        var sendable = new ArrayList<Send>();
        while (hasSendable()) {
            sendable.add(messages.remove().send());
        }
        return sendable;
    }

    private boolean hasSendable() {
        return !messages.isEmpty() && messages.element().after() <= durable;
    }

    void dropMessages() {
        messages.clear();
    }

    /** Whether {@link #persist} or {@link #takeSendable} has something to do. */
    boolean isDue(boolean wait) {
        return hasSendable() || (running.isPresent() ? mustEnd(wait) : durable < appended);
    }

    /** A disk that hangs must stop the node. Otherwise a president would go on without its own votes, for ever. */
    private boolean mustEnd(boolean wait) {
        return wait || running.orElseThrow().result.isDone() || speed.isSlowSync(ports.clock().nanos() - triedAt);
    }

    /**
     * Ends the running sync if it is time, or else begins one if it is needed. Returns false if the disk is full.
     *
     * @param wait whether no sync may be running afterwards
     */
    boolean persist(boolean wait) {
        if (running.isPresent()) {
            if (mustEnd(wait)) {
                ports.transport().flush();
                end(running.get());
            }
        } else if (durable < appended) {
            begin(wait);
        } else if (hasSendable()) {
            journal.checkOwnership(); // another process may have taken over
        }
        return !isDiskFull;
    }

    /**
     * Leaves a sync that would block the loop to the next turn, and causes that turn. Returns false if no such sync is
     * due, or if it was postponed already. The messages wait for it as always.
     */
    boolean postponeSync() {
        if (isPostponed || isDiskFull || running.isPresent() || durable == appended || syncThread().isPresent()) {
            return false;
        }
        isPostponed = true;
        ports.transport().flush();
        wake.run();
        return true;
    }

    private Optional<Executor> syncThread() {
        return isDiskFull || !speed.isWorthAThread() ? Optional.empty() : journal.syncThread();
    }

    private void begin(boolean wait) {
        isPostponed = false;
        ports.transport().flush();
        long now = ports.clock().nanos();
        if (isDiskFull && now - triedAt < heartbeat) {
            return; // try only once per heartbeat interval
        }
        triedAt = now;
        var sync = new Sync(appended, now);
        Optional<Executor> thread = wait ? Optional.empty() : syncThread();
        if (thread.isEmpty()) {
            end(sync);
            return;
        }
        running = Optional.of(sync);
        thread.get().execute(() -> {
            sync.run();
            wake.run();
        });
    }

    private void end(Sync sync) {
        var result = sync.await();
        running = Optional.empty();
        synced.accept(result.nanos());
        isDiskFull = !result.isDurable();
        durable = result.isDurable() ? sync.covers : durable;
        if (result.isDurable() && nextBatch.isEmpty()) {
            ports.trace().durable();
        }
        nextBatch.forEach(journal::append);
        nextBatch.clear();
    }

    /** As {@link Journal#compactTo}. No sync may be running. */
    boolean compactTo(Slot through, List<Persist> records) {
        PaxosInvariant.PERSIST_FIRST.check(running.isEmpty(), () -> "compacting to " + through + " during a sync");
        boolean isCompacted = journal.sync() && journal.compactTo(through, records);
        if (isCompacted) {
            ports.trace().durable();
        }
        return isCompacted;
    }

    boolean isDiskFull() {
        return isDiskFull;
    }

    /** One call of {@link Journal#sync}, by the first thread that comes to it. */
    private final class Sync {

        private final long covers;
        private final long begun;
        private final AtomicBoolean isTaken = new AtomicBoolean();
        private final CompletableFuture<Result> result = new CompletableFuture<>();

        Sync(long covers, long begun) {
            this.covers = covers;
            this.begun = begun;
        }

        void run() {
            if (isTaken.compareAndSet(false, true)) {
                try {
                    result.complete(new Result(journal.sync(), ports.clock().nanos() - begun));
                } catch (RuntimeException | Error failed) {
                    result.completeExceptionally(failed);
                }
            }
        }

        /** Throws what the journal has thrown. */
        Result await() {
            run();
            try {
                return result.join();
            } catch (CompletionException wrapped) {
                if (wrapped.getCause() instanceof Error error) {
                    throw error;
                }
                throw wrapped.getCause() instanceof RuntimeException failed ? failed : wrapped;
            }
        }
    }
}
