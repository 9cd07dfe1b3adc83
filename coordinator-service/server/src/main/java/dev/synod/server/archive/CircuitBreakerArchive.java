package dev.synod.server.archive;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventSize;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.server.archive.ArchiveDatabase.UnfitDatabaseException;
import dev.synod.server.archive.ArchiveStatus.Failure;
import dev.synod.server.database.SqlStates;
import dev.synod.service.ArchiveUnavailableException;
import dev.synod.service.EventArchive;
import dev.synod.service.EventFilter;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An archive whose database may be slow or unavailable. If the database fails, a circuit breaker refuses further calls
 * at once, so that nothing waits for it. After a while it lets the writer try again.
 */
public final class CircuitBreakerArchive implements EventArchive, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CircuitBreakerArchive.class);

    private static final CircuitBreakerConfig RULES = CircuitBreakerConfig.custom()
            .slidingWindowSize(4)
            .minimumNumberOfCalls(2)
            .failureRateThreshold(50)
            .waitDurationInOpenState(Duration.ofSeconds(1))
            .permittedNumberOfCallsInHalfOpenState(1)
            .recordException(failed ->
                    !SqlStates.tellsOf(failed, SqlStates.DISK_FULL) && !SqlStates.tellsOf(failed, SqlStates.READ_ONLY))
            .build();

    private static final String REPAIR =
            "Repair the database at synod.archive.url; the archive then catches up by itself.";
    private static final String RESTORE = "Restore the database at synod.archive.url, and start no node meanwhile. Or"
            + " begin an empty archive: drop all tables named synod_archive_*, and restart one node.";
    private static final String USE_ANOTHER = "Set synod.archive.url to another database or schema, and restart the"
            + " nodes. Or move the old rows away, as docs/recovery.md describes.";

    /** A reader of the largest events may take a third of this. */
    private static final long HEAP_FOR_A_READER = 56L << 20;

    /** One connection is the writer's. */
    private static final int READERS =
            Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_FOR_A_READER, 1, ArchiveDatabase.CONNECTIONS - 1);

    /**
     * How many bytes of events one reader's turn may hand out in a second. Each client gets its own copy, and has a
     * second before it can be disconnected for not reading. So all turns together fill about an eighth of the heap.
     */
    private static final long BYTES_PER_SECOND = Runtime.getRuntime().maxMemory() / 8 / READERS;

    /** Those who wait for a turn keep the places of other requests, so they must be far fewer than these. */
    private static final int MOST_WAITING = 16 * READERS;

    private final ArchiveSettings settings;
    private final Function<StampedEvent, String> json;
    private final CircuitBreaker breaker = CircuitBreaker.of("archive", RULES);
    private final Semaphore readers = new Semaphore(READERS, true);
    private volatile Optional<Archive> archive = Optional.empty();
    private volatile Optional<Failure> failure = Optional.empty();
    private volatile boolean isOwn;
    private volatile boolean isFailing;

    /** The writer's failures in a row. If the database only refuses writes, the breaker stays closed for readers. */
    private long failedSteps;

    /** Does not connect yet. */
    public CircuitBreakerArchive(ArchiveSettings settings, Function<StampedEvent, String> json) {
        this.settings = settings;
        this.json = json;
        breaker.getEventPublisher().onStateTransition(_ -> updateStatus());
    }

    ArchiveSettings settings() {
        return settings;
    }

    /**
     * Uses the archive, and opens it first if necessary. Only one thread may call this.
     *
     * @throws ArchiveUnavailableException if the database fails; the outcome of a transaction is then unknown
     */
    <T> T use(Function<Archive, T> work) {
        return guarded(() -> work.apply(opened()));
    }

    /**
     * As {@link #use}: returns the archive's position, and lets readers in. Fails if the events are another cluster's.
     */
    Position resume(VoterDisks disks, ArchiveStatus.Duty duty) {
        return use(open -> {
            if (duty == ArchiveStatus.Duty.OURS) {
                open.claim(disks);
            }
            isOwn = !open.isForeignTo(disks, settings.kind());
            if (!isOwn) {
                throw new UnfitDatabaseException(
                        "it belongs to another cluster with the id '" + settings.cluster()
                                + "', such as an earlier installation",
                        USE_ANOTHER);
            }
            return open.reached();
        });
    }

    /**
     * Reads the archive in the caller's thread. Any thread may call this.
     *
     * @throws ArchiveUnavailableException if the database fails, is not open yet, or has too many readers
     */
    public <T> T ask(Function<ArchiveReader, T> question) {
        return ask(question, _ -> 0);
    }

    /** @param bytes what the answer takes; its turn is free again after the time that so many bytes are worth */
    private <T> T ask(Function<ArchiveReader, T> question, ToLongFunction<T> bytes) {
        var open = archive.filter(_ -> isOwn)
                .orElseThrow(() -> new ArchiveUnavailableException("the archive is not open yet"));
        awaitTurn();
        long millis = 0;
        try {
            var answer = guarded(() -> question.apply(open.reader()));
            millis = bytes.applyAsLong(answer) * 1_000 / BYTES_PER_SECOND;
            return answer;
        } finally {
            if (millis == 0) {
                readers.release();
            } else {
                CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(readers::release);
            }
        }
    }

    /** Leaves a connection to the writer. A reader that waits in vain does not count as a failure of the database. */
    private void awaitTurn() {
        if (!isBreakerClosed()) { // a slow query must not be the one call that tries again
            throw new ArchiveUnavailableException("the archive's database failed, so readers must wait until it works");
        }
        if (readers.getQueueLength() >= MOST_WAITING) {
            throw new ArchiveUnavailableException("too many readers wait for the archive");
        }
        try {
            if (!readers.tryAcquire(ArchiveDatabase.PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new ArchiveUnavailableException("the archive has too many readers");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ArchiveUnavailableException("interrupted while waiting for the archive", interrupted);
        }
    }

    @Override
    public Page page(TopicName topic, long after, EventFilter filter, int limit) {
        return ask(reader -> reader.excerpt(topic, after, filter, limit), page -> EventSize.ofAll(page.events()));
    }

    @Override
    public List<StampedEvent> find(Collection<EventId> ids) {
        return ask(reader -> reader.find(ids), EventSize::ofAll);
    }

    @Override
    public List<StampedEvent> knowing(StampedEvent event, int limit) {
        return ask(reader -> reader.knowing(event, limit), EventSize::ofAll);
    }

    @Override
    public Optional<Position> end(String process) {
        return ask(reader -> reader.end(process));
    }

    /** Why the database fails at the moment; empty if it works. */
    public Optional<Failure> failure() {
        return isFailing ? failure : Optional.empty();
    }

    /** Notes that the database failed a step of the writer. */
    synchronized void stepFailed() {
        failedSteps++;
        updateStatus();
    }

    /** Notes that the writer has written, or has nothing to write. */
    synchronized void stepSucceeded() {
        failedSteps = 0;
        updateStatus();
    }

    private boolean isBreakerClosed() {
        return breaker.getState() == CircuitBreaker.State.CLOSED;
    }

    private Archive opened() {
        var open = archive.orElseGet(() -> Archive.open(settings, json));
        archive = Optional.of(open);
        return open;
    }

    private <T> T guarded(Supplier<T> work) {
        try {
            return breaker.executeSupplier(() -> noted(work));
        } catch (CallNotPermittedException leftAlone) {
            throw new ArchiveUnavailableException(
                    "the archive's database failed, and is not used for a moment", leftAlone);
        } catch (RuntimeException failed) {
            throw new ArchiveUnavailableException("the archive's database failed: " + SqlStates.reason(failed), failed);
        }
    }

    /** Stores the reason before the circuit breaker reports that it opens. */
    private <T> T noted(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException failed) {
            failure = Optional.of(new Failure(Failure.Kind.DATABASE, SqlStates.reason(failed), remedy(failed)));
            throw failed;
        }
    }

    private static String remedy(RuntimeException failed) {
        if (failed instanceof UnfitDatabaseException unfit) {
            return unfit.remedy();
        }
        return SqlStates.tellsOf(failed, SqlStates.UNDEFINED_TABLE) ? RESTORE : REPAIR;
    }

    /** Logs one line when the database fails, and one when it works again. */
    private synchronized void updateStatus() {
        if (!isBreakerClosed() || failedSteps >= RULES.getMinimumNumberOfCalls()) {
            if (!isFailing) {
                failure.ifPresent(it -> LOG.warn("archive={} fails: {}; events wait in the replicated state. {}",
                        settings, it.reason(), it.remedy()));
            }
            isFailing = true;
        } else if (isFailing && failedSteps == 0) {
            LOG.info("archive={} works again", settings);
            isFailing = false;
        }
    }

    @Override
    public void close() {
        archive.ifPresent(Archive::close);
    }
}
