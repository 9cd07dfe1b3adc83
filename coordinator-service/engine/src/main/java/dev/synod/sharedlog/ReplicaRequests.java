package dev.synod.sharedlog;

import dev.synod.coordination.ApplyResult;
import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.Timeouts;
import dev.synod.node.port.WatchKey;
import dev.synod.node.request.CommandEnvelope;
import dev.synod.paxos.Decree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The requests of a replica's callers: those that wait for the next call of the database, and those that are in it. */
final class ReplicaRequests {

    private static final int MOST = 20_000;
    private static final long MOST_BYTES = 16L << 20;

    /** A row gets no further command if it has so many bytes. */
    private static final int FULL_ROW = 1 << 20;

    private static final String SLOW = "the database has not answered in time. Check its load, and whether a"
            + " transaction locks the table synod_head";

    private record PendingCommand(CommandEnvelope envelope, Decree.Payload payload, Request<Outcome> request) {}

    /** A request that is served from the state after the next call, whose row has its renewal. */
    private record PendingRead(Optional<SessionId> renews, Runnable serve, Request<?> request) {}

    /** @param deadline as {@link NodeClock#nanos} */
    record Request<T>(CompletableFuture<Answer<T>> answer, long deadline) {

        void refuse(String reason) {
            answer.complete(new Answer.NotServing<>(reason));
        }
    }

    private final Timeouts timeouts = new Timeouts();
    private final Supplier<Optional<String>> obstacle;
    private final Deque<PendingCommand> commands = new ArrayDeque<>();
    private final Deque<PendingRead> reads = new ArrayDeque<>();

    /** By the number of their entry in the row. */
    private final NavigableMap<Integer, PendingCommand> sentCommands = new TreeMap<>();

    private final Deque<PendingRead> sentReads = new ArrayDeque<>();

    /** Those that wait for a change or a position. */
    private final Set<Request<?>> waits = new LinkedHashSet<>();

    private final Map<LockName, Integer> awaitedLocks = new TreeMap<>();
    private final Map<TopicName, Integer> awaitedTopics = new TreeMap<>();

    /** How many wait for a lock or a position. Those for topics and elections wait all the time. */
    private int pressing;

    private long bytes;

    /** @param obstacle why the replica does not serve, for requests whose time is over */
    ReplicaRequests(Supplier<Optional<String>> obstacle) {
        this.obstacle = obstacle;
    }

    Timeouts timeouts() {
        return timeouts;
    }

    void submit(Command command, Request<Outcome> request) {
        var envelope = RowEntry.OfCommand.envelope(command);
        var encoded = CommandEnvelope.EncodedCommand.of(envelope);
        if (isFull(1) || encoded.isTooLarge() || bytes + encoded.size() > MOST_BYTES) {
            request.answer().complete(new Answer.Overloaded<>());
            return;
        }
        var pending = new PendingCommand(envelope, encoded.payload(), request);
        commands.add(pending);
        bytes += encoded.size();
        limit(request, () -> {
            if (commands.removeIf(queued -> queued.request().equals(request))) {
                bytes -= encoded.size();
                timeOut(request);
            } else {
                request.answer().complete(new Answer.Unknown<>());
            }
        });
    }

    /** Runs {@code serve} when the state has every row that was committed before this call. */
    <T> void read(Optional<SessionId> renews, Runnable serve, Request<T> request) {
        if (isFull(renews.isPresent() ? 2 : 1)) { // a client that cannot renew loses all
            request.answer().complete(new Answer.Overloaded<>());
            return;
        }
        var pending = new PendingRead(renews, serve, request);
        reads.add(pending);
        limit(request, () -> {
            if (reads.remove(pending) || sentReads.remove(pending)) { // or else it is served, and waits for a change
                timeOut(request);
            }
        });
    }

    /**
     * Keeps a request that waits for a change.
     *
     * @param key empty if it waits for a position
     * @param end ends its wait
     * @return whether it waits for a lock or a position
     */
    boolean await(Optional<WatchKey> key, Runnable end, Request<?> request) {
        int before = pressing;
        waits.add(request);
        count(key, 1);
        timeouts.limit(request.answer(), request.deadline(), () -> {
            waits.remove(request);
            count(key, -1);
            end.run();
        });
        return pressing > before;
    }

    private void count(Optional<WatchKey> key, int more) {
        switch (key.orElse(null)) {
            case null -> pressing += more;
            case WatchKey.OfMultiHold many -> pressing += more;
            case WatchKey.OfHold hold -> {
                pressing += more;
                count(awaitedLocks, hold.lock(), more);
            }
            case WatchKey.OfTopic(var topic) -> count(awaitedTopics, topic, more);
            case WatchKey.OfPartitions group -> {} // each change of a group makes the replica read sooner
            case WatchKey.OfElection election -> {} // a second is soon enough
        }
    }

    private static <K> void count(Map<K, Integer> counts, K key, int more) {
        counts.merge(key, more, Integer::sum);
        counts.remove(key, 0);
    }

    boolean isFull(int shares) {
        return commands.size() + reads.size() + waits.size() >= shares * MOST;
    }

    private void limit(Request<?> request, Runnable timeIsOver) {
        timeouts.limit(request.answer(), request.deadline(), () -> {
            if (!request.answer().isDone()) {
                timeIsOver.run();
            }
        });
    }

    private void timeOut(Request<?> request) {
        request.refuse(obstacle.get().orElse(SLOW));
    }

    boolean hasUnsent() {
        return !commands.isEmpty() || !reads.isEmpty();
    }

    /** Whether the call under way has reads. */
    boolean hasSent() {
        return !sentReads.isEmpty();
    }

    /** Whether a call waits for a lock or a position. */
    boolean isAwaited() {
        return pressing > 0;
    }

    boolean awaits(LockName lock) {
        return awaitedLocks.containsKey(lock);
    }

    boolean awaits(TopicName topic) {
        return awaitedTopics.containsKey(topic);
    }

    /** Takes what waits into the next call, and adds its entries to the row. */
    void send(int level, List<RowEntry> row) {
        var renewed = new TreeSet<SessionId>();
        for (var read = reads.poll(); read != null; read = reads.poll()) {
            read.renews().filter(renewed::add).ifPresent(session -> row.add(new RowEntry.Renewal(session)));
            sentReads.add(read);
        }
        for (long full = bytes - FULL_ROW; !commands.isEmpty() && bytes > full; ) {
            var command = commands.remove();
            bytes -= command.payload().size();
            if (command.envelope().level() > level) {
                command.request().answer().complete(new Answer.NotUpgraded<>());
            } else if (!command.request().answer().isDone()) {
                sentCommands.put(row.size(), command);
                row.add(new RowEntry.OfCommand(command.payload()));
            }
        }
    }

    /** Answers the command that is this entry of the replica's own row. */
    void applied(int entry, ApplyResult result, Position position) {
        var command = sentCommands.remove(entry);
        if (command != null) {
            command.request().answer().complete(new Answer.Done<>(result.outcome(), position, result.context()));
        }
    }

    /** Serves the reads of the call, which has succeeded. */
    void serveSent() {
        for (var read = sentReads.poll(); read != null; read = sentReads.poll()) {
            read.serve().run();
        }
    }

    /** Answers the commands of a call that may have appended its row. */
    void sentAreUnknown() {
        for (var sent = sentCommands.pollFirstEntry(); sent != null; sent = sentCommands.pollFirstEntry()) {
            sent.getValue().request().answer().complete(new Answer.Unknown<>());
        }
    }

    /** Lets the requests of a call that had no effect wait for the next one. */
    void takeBack() {
        for (var sent = sentCommands.pollLastEntry(); sent != null; sent = sentCommands.pollLastEntry()) {
            if (!sent.getValue().request().answer().isDone()) {
                commands.addFirst(sent.getValue());
                bytes += sent.getValue().payload().size();
            }
        }
        for (var read = sentReads.pollLast(); read != null; read = sentReads.pollLast()) {
            if (!read.request().answer().isDone()) {
                reads.addFirst(read);
            }
        }
    }

    /** Refuses all requests. None of them may have had an effect. */
    void refuseAll(String reason) {
        takeBack();
        var all = new ArrayList<>(waits);
        commands.forEach(command -> all.add(command.request()));
        reads.forEach(read -> all.add(read.request()));
        commands.clear();
        reads.clear();
        bytes = 0;
        all.forEach(request -> request.refuse(reason));
    }
}
