package dev.synod.server.archive;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.service.ArchiveUnavailableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies events from the ledger to the archive, in its own thread, so that the node never waits for it. In a shared
 * database only the president writes; in a local file each node does.
 *
 * <p>A node with a local file may miss events if it was down for a long time: the president has archived them in its
 * own file, and the replicated state has deleted them. Such gaps are counted, and logged.
 */
public final class ArchiveWriter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveWriter.class);

    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration LEAVE = Duration.ofSeconds(5);

    /** Each update of the archived position is a decree, so updates are this far apart. */
    private static final Duration BETWEEN_TELLING = Duration.ofSeconds(1);

    private static final Duration BETWEEN_COMPARISONS = Duration.ofSeconds(5);

    /** Of how many topics it remembers the last sequence: twice as many as may exist at once. */
    static final int MOST_TOPICS = 20_000;

    private final CircuitBreakerArchive archive;
    private final ArchiveSource source;
    private final ArchivePruner pruner;
    private final Thread thread = Thread.ofPlatform().name("synod-archive").daemon().unstarted(this::run);

    /**
     * The archive's position. Empty if another node may have written, or if the outcome of a transaction is unknown.
     */
    private Optional<Position> reached = Optional.empty();

    private final Map<TopicName, Long> last = new HashMap<>();
    private Position settled = Position.ZERO;
    private long lookedAt = System.nanoTime() - BETWEEN_TELLING.toNanos();
    private long comparedAt;

    private volatile boolean running = true;
    private volatile ArchiveStatus.Duty duty = ArchiveStatus.Duty.ANOTHERS;
    private volatile Position through = Position.ZERO;
    private volatile Optional<ArchiveStatus.Failure> shortage = Optional.empty();
    private final AtomicLong written = new AtomicLong();
    private final AtomicLong missed = new AtomicLong();

    /** Starts to archive with {@link #start}. */
    public ArchiveWriter(CircuitBreakerArchive archive, ArchiveSource source) {
        this.archive = archive;
        this.source = source;
        pruner = new ArchivePruner(archive, source);
    }

    public void start() {
        thread.start();
        Thread.ofVirtual().name("synod-archive-waits").start(this::haveEventsWait);
    }

    /** The present status. Any thread may call this. */
    public ArchiveStatus status() {
        long behind = switch (duty) {
            case OURS -> Math.max(0, source.applied().number() - through.number());
            case ANOTHERS -> 0;
        };
        var failure = shortage.or(archive::failure);
        return new ArchiveStatus(duty, through, behind, written.get(), missed.get(), failure);
    }

    private void run() {
        while (running) {
            try {
                boolean more = step();
                archive.stepSucceeded();
                if (!more) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            } catch (ArchiveUnavailableException unavailable) {
                archive.stepFailed();
                reached = Optional.empty(); // the outcome of the last transaction is unknown
                LockSupport.parkNanos((archive.failure().isPresent() ? AFTER_FAILURE : PAUSE).toNanos());
            } catch (RuntimeException unexpected) {
                LOG.error("archive={} continues after an unexpected error: "
                        + "{}", archive.settings(), unexpected.toString(), unexpected);
                reached = Optional.empty();
                LockSupport.parkNanos(AFTER_FAILURE.toNanos());
            }
        }
    }

    /** Archives the next events. Returns whether there may be more right now. */
    private boolean step() {
        var fence = fence();
        if (fence.isEmpty()) {
            duty = ArchiveStatus.Duty.ANOTHERS; // only taking the duty needs the database
        }
        var dutyNow = fence.isPresent() ? ArchiveStatus.Duty.OURS : ArchiveStatus.Duty.ANOTHERS;
        // A failure that readers have found ends only if somebody uses the database again.
        if (reached.isEmpty() || dutyNow != duty || archive.failure().isPresent() || hasLostRows(reached.get())) {
            var disks = source.disks();
            if (disks.isEmpty()) {
                return false;
            }
            reached = Optional.of(archive.resume(disks.get(), dutyNow));
            comparedAt = System.nanoTime();
            last.clear();
            through = reached.get();
        }
        duty = dutyNow;
        if (fence.isEmpty()) {
            return false;
        }
        boolean more = false;
        if (hasSpace()) { // to delete takes space too, since H2 writes each change to a new place
            more = source.applied().isAfter(through) && follow(fence.get(), reached.get());
            more |= pruner.step();
        }
        tell();
        return more;
    }

    /** Logs one line when the archive stops, and one when it goes on. */
    private boolean hasSpace() {
        var now = archive.settings().reserve().shortage(shortage.isPresent());
        if (now.isPresent() && shortage.isEmpty()) {
            LOG.warn("archive={} has stopped: {}; events wait in the replicated state. {}",
                    archive.settings(), now.get().reason(), now.get().remedy());
        } else if (now.isEmpty() && shortage.isPresent()) {
            LOG.info("archive={} has space again", archive.settings());
        }
        shortage = now;
        return now.isEmpty();
    }

    /** Notices a failover to a standby that lags, before the next events replace those that the state still has. */
    private boolean hasLostRows(Position expected) {
        boolean isDue = duty == ArchiveStatus.Duty.OURS
                && archive.settings().kind() == ArchiveSettings.Kind.SHARED
                && System.nanoTime() - comparedAt >= BETWEEN_COMPARISONS.toNanos();
        if (!isDue) {
            return false;
        }
        comparedAt = System.nanoTime();
        return expected.isAfter(archive.use(Archive::reached));
    }

    private Optional<ArchiveFence> fence() {
        return switch (archive.settings().kind()) {
            case OWN -> Optional.of(ArchiveFence.ALONE);
            case SHARED -> source.presiding();
        };
    }

    private boolean follow(ArchiveFence fence, Position from) {
        var page = source.after(from, Archive.LARGEST);
        if (page.events().isEmpty()) {
            through = page.through();
            return false;
        }
        return switch (archive.use(open -> open.append(fence, from, page.events()))) {
            case ALL -> {
                var to = page.events().getLast().position();
                reached = Optional.of(to);
                page.events().forEach(this::lookForGaps);
                if (last.size() > MOST_TOPICS) {
                    last.clear();
                }
                written.addAndGet(page.events().size());
                through = to;
                yield page.events().size() >= Archive.LARGEST;
            }
            case NONE -> {
                reached = Optional.empty();
                yield false;
            }
        };
    }

    private void lookForGaps(StampedEvent event) {
        var known = last.put(event.topic(), event.sequence());
        long before = known != null ? known : before(event);
        long lost = event.sequence() - before - 1;
        if (lost > 0) {
            missed.addAndGet(lost);
            LOG.warn("archive={} topic={} lacks {} events before sequence {}: they were deleted before they could "
                    + "be archived",
                    archive.settings(), event.topic(), lost, event.sequence());
        }
    }

    /** The newest archived sequence before the first event of a topic that this thread remembers. */
    private long before(StampedEvent event) {
        return event.sequence() == 1 ? 0 : archive.use(open -> open.lastBefore(event.topic(), event.sequence()));
    }

    /** The state deletes events up to this position, so they must survive a power failure first. */
    private void tell() {
        var far = reached.orElse(Position.ZERO);
        if (isEarly() || source.presiding().isEmpty() || !isNews(far)) {
            return;
        }
        if (far.isAfter(settled)) {
            archive.use(open -> {
                open.settle();
                return far;
            });
            settled = far;
        }
        source.tell(Optional.of(far));
    }

    /**
     * Makes the replicated state keep its events until the archive reports a position, if the state expects no archive
     * yet. It has its own thread because opening the database may take long, or fail.
     */
    private void haveEventsWait() {
        Optional<ArchiveFence> settled = Optional.empty();
        while (running) {
            var fence = source.presiding();
            if (fence.isPresent() && !fence.equals(settled)) {
                if (source.told().isPresent()) {
                    settled = fence; // only another president can change that
                } else {
                    source.tell(Optional.of(Position.ZERO));
                }
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Limits also the checks for a new position, since they use the node's time. */
    private boolean isEarly() {
        long now = System.nanoTime();
        boolean early = now - lookedAt < BETWEEN_TELLING.toNanos();
        lookedAt = early ? lookedAt : now;
        return early;
    }

    private boolean isNews(Position far) {
        return source.told().map(far::isAfter).orElse(true);
    }

    /** Stops archiving, after the current write. */
    @Override
    public void close() {
        running = false;
        LockSupport.unpark(thread);
        try {
            thread.join(LEAVE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        archive.close();
    }
}
