package dev.synod.spring.outbox;

import dev.synod.api.ProblemType;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.event.BatchRequest;
import dev.synod.client.CausalContextHolder;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Backoff;
import dev.synod.client.internal.Timers;
import dev.synod.spring.outbox.BatchReader.Batch;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the rows of one topic, a batch at a time, for all threads of a process.
 *
 * <p>A round is begun by a thread that has a connection: one that has just committed, or the relay. It never waits for
 * the pool, since the threads that wait for the round may have all connections. The request goes in another thread, so
 * that each of them can stop waiting.
 */
final class TopicSender {

    private static final Logger LOG = LoggerFactory.getLogger(EventOutbox.class);

    /** The time after a round at which the relay deletes the sent rows. */
    private static final Duration UNTIL_CLEANING = Duration.ofMillis(200);

    private static final Backoff PAUSES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(3));

    private final String topic;
    private final BatchReader reader;
    private final OutboxPorts ports;
    private final Timers timers;
    private final Consumer<TopicSender> toRelay;

    private Optional<Round> running = Optional.empty();
    private Optional<TopicHead> stored = Optional.empty();
    private Optional<Appointment> appointment = Optional.empty();
    private boolean isWanted;

    /** Why Synod has not taken the last batch. Until it takes one, only the relay tries, and nobody waits. */
    private Optional<String> failure = Optional.empty();

    private int failures;

    /** @param toRelay asks the relay to call {@link #relay} */
    TopicSender(String topic, BatchReader reader, OutboxPorts ports, Consumer<TopicSender> toRelay) {
        this.topic = topic;
        this.reader = reader;
        this.ports = ports;
        this.toRelay = toRelay;
        timers = ports.timers();
    }

    /** @param end has the batch with the context of Synod's answer, if it was stored */
    private record Round(long begun, CompletableFuture<Optional<Batch>> end) {}

    private record Appointment(long at, Timers.Timer timer) {}

    /**
     * Sends until a committed row is stored, and lets the thread know its events. Leaves the row to the relay if that
     * fails or takes too long.
     *
     * @param deadline as {@link Timers#nanos}
     */
    void deliver(long tag, Connection connection, long deadline) {
        try {
            while (deadline - timers.nanos() > 0 && isFlowing()) {
                var known = storedWith(tag);
                if (known.isPresent()) {
                    CausalContextHolder.learn(known.get().context());
                    return;
                }
                var mine = new Round(timers.nanos(), new CompletableFuture<>());
                var round = join(mine);
                if (round.equals(mine)) {
                    begin(round, connection, () -> reader.next(connection));
                }
                // Only a round that this thread began has searched after its commit, and in its database.
                var batch = await(round, deadline)
                        .filter(done -> done.head().names(tag) || (done.isLast() && round.equals(mine)));
                if (batch.isPresent()) {
                    CausalContextHolder.learn(batch.get().head().context());
                    return;
                }
            }
        } catch (SQLException | RuntimeException failed) {
            LOG.debug("events of {} are left to the relay: {}", topic, failed.getMessage());
        }
        wake();
    }

    private Optional<Batch> await(Round round, long deadline) {
        var end = round.end().copy();
        return end.isDone()
                ? end.join()
                : timers.await(end, Duration.ofNanos(deadline - timers.nanos()), () -> end.complete(Optional.empty()));
    }

    private synchronized boolean isFlowing() {
        long patience = ports.settings().waitAtMost().toNanos();
        return failure.isEmpty() && running.stream().allMatch(round -> timers.nanos() - round.begun() < patience);
    }

    private synchronized Optional<TopicHead> storedWith(long tag) {
        return stored.filter(head -> head.names(tag));
    }

    /** Returns the round that is running, which is the given one if there was none. */
    private synchronized Round join(Round round) {
        running = running.or(() -> Optional.of(round));
        return running.get();
    }

    /** Begins a round for the relay, unless one is running. Does not wait for Synod. */
    void relay(Connection connection) throws SQLException {
        var round = new Round(timers.nanos(), new CompletableFuture<>());
        synchronized (this) {
            appointment = Optional.empty();
            isWanted = running.isPresent();
            if (!join(round).equals(round)) {
                return;
            }
        }
        begin(round, connection, () -> {
            var batch = reader.next(connection);
            return batch.isPresent() ? Optional.of(reader.clean(batch.get(), connection)) : batch;
        });
    }

    private void begin(Round round, Connection connection, OutboxTable.Work<Optional<Batch>> search)
            throws SQLException {
        boolean isSending = false;
        Optional<Batch> batch = Optional.empty();
        try {
            var found = OutboxTable.autoCommitting(connection, search);
            if (found.isPresent() && !found.get().rows().isEmpty()) {
                ports.threads().execute(() -> send(round, found.get()));
                isSending = true;
            } else {
                batch = found;
            }
        } finally {
            if (!isSending) {
                end(round, batch);
            }
        }
    }

    private void send(Round round, Batch batch) {
        var head = batch.head();
        Optional<Batch> done = Optional.empty();
        try {
            var known = batch.rows().stream().map(OutboxRow::context).reduce(CausalContext.EMPTY, CausalContext::merge);
            var answered = CausalContextHolder.with(known, () -> request(batch));
            done = Optional.of(new Batch(head.knowing(answered), batch.rows(), batch.isLast()));
        } catch (RuntimeException failed) {
            if (failed instanceof SynodException.Refused refused && isOutdated(refused.type())) {
                reader.rejected(head);
            } else {
                failed(failed);
            }
        } finally {
            boolean isRelayed = end(round, done);
            if (!isRelayed) {
                schedule(done.filter(Batch::isLast).isPresent() ? UNTIL_CLEANING : pause());
            }
        }
    }

    private CausalContext request(Batch batch) {
        var head = batch.head();
        var events = batch.rows().stream().flatMap(row -> row.events().stream()).map(OutboxEvent::item).toList();
        var id = new BatchRequest.Id(head.source(), head.number(), Long.toString(head.mark()));
        ports.batches().publish(topic, session -> BatchRequest.of(session, id, events));
        return CausalContextHolder.current();
    }

    /** Either another sender has gone on, or the database is behind the cluster. The head tells which. */
    private static boolean isOutdated(ProblemType type) {
        return type == ProblemType.KEY_FORGOTTEN || type == ProblemType.IDEMPOTENCY_KEY_REUSED;
    }

    private synchronized void failed(RuntimeException failed) {
        if (failure.isEmpty()) {
            LOG.warn("events of {} wait in the outbox until Synod takes them: {}", topic, failed.getMessage());
        }
        failure = Optional.of(String.valueOf(failed.getMessage()));
        failures++;
    }

    private synchronized Duration pause() {
        return failure.isEmpty() ? Duration.ZERO : PAUSES.after(failures);
    }

    /** Returns whether the relay had found the round running, and so is called again. */
    private boolean end(Round round, Optional<Batch> done) {
        boolean wasWanted;
        synchronized (this) {
            if (done.isPresent()) {
                reader.stored(done.get().head());
                stored = Optional.of(done.get().head());
                if (failure.isPresent()) {
                    LOG.info("events of {} leave the outbox again", topic);
                }
                failure = Optional.empty();
                failures = 0;
            }
            running = Optional.empty();
            wasWanted = isWanted;
            isWanted = false;
        }
        round.end().complete(done);
        if (wasWanted) {
            wake();
        }
        return wasWanted;
    }

    /** Lets the relay look for rows: at once, or after its pause if Synod has failed. */
    void wake() {
        schedule(pause());
    }

    private synchronized void schedule(Duration delay) {
        long at = timers.nanos() + delay.toNanos();
        if (appointment.stream().allMatch(made -> made.at() - at > 0)) {
            appointment.ifPresent(later -> later.timer().cancel());
            appointment = Optional.of(new Appointment(at, timers.after(delay, () -> toRelay.accept(this))));
        }
    }

    /** The relay has not come, since its database does not answer or it has stopped. */
    synchronized void missed() {
        appointment = Optional.empty();
    }

    synchronized boolean isIdle() {
        return running.isEmpty() && appointment.isEmpty();
    }

    synchronized Optional<String> failure() {
        return failure;
    }
}
