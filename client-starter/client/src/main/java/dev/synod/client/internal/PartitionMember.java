package dev.synod.client.internal;

import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.KeyFiringsRequest.KeyReport;
import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyOffer;
import dev.synod.api.PartitionNames;
import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.client.Partitions;
import dev.synod.client.SynodException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One process's membership in a group of partitions, across all its sessions. In each session it reads the group,
 * lets its {@link KeyClaims} follow what it has read, and then waits for the group to change.
 */
final class PartitionMember implements Partitions.Membership {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionMember.class);
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:-]{1,200}");
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);

    /** A pause before each read, so that one answer brings many changes. Large groups add a little for each key. */
    private static final Duration BETWEEN_READS = Duration.ofMillis(20);

    private static final Duration FOR_EACH_KEY = Duration.ofNanos(50_000);

    /** How long the members get to agree on their keys. The first to know new ones would otherwise take them all. */
    private static final Duration TO_AGREE = Duration.ofSeconds(1);

    /** Nothing reports that another group has given keys up. */
    private static final Duration AT_KEY_LIMIT = Duration.ofSeconds(1);

    /** Nothing reports that the last session with another count has ended. */
    private static final Duration WITH_OTHER_COUNT = Duration.ofSeconds(1);

    private final String written;

    /** The group's name in the cluster. */
    private final String group;

    private final Optional<KeyCount> count;
    private final PartitionListener listener;
    private final SessionPartitions.Context context;
    private final CompletableFuture<?> predecessor;
    private final Executor callbacks;
    private final CompletableFuture<Boolean> settled = new CompletableFuture<>();
    private final List<Runnable> onDifferentKeys = new CopyOnWriteArrayList<>();

    private Keys keys = Keys.of(new TreeMap<>());
    private Optional<KeyClaims> claims = Optional.empty();

    /** Completes when the work under all claims that were closed so far has ended. */
    private CompletableFuture<?> finished;

    private boolean hasLeft;

    /** When the members began to know different keys; empty while they agree. */
    private Optional<Long> differingSince = Optional.empty();

    /** The last refusal and the last share in the log, which are repeated only if they change. */
    private volatile String refusal = "";

    private volatile String share = "";

    /** @param predecessor completes when the work of this process's earlier membership in the group has ended */
    PartitionMember(
            String written,
            Optional<KeyCount> count,
            PartitionListener listener,
            SessionPartitions.Context context,
            CompletableFuture<?> predecessor) {
        this.written = written;
        group = context.names().naming().prefix() + written;
        this.count = count;
        this.listener = listener;
        this.context = context;
        this.predecessor = predecessor;
        finished = predecessor;
        callbacks = new SerialExecutor(context.executor());
    }

    /**
     * The keys that this process knows.
     *
     * @param byName the application's keys, by the ends of their elections' names
     */
    record Keys(SortedMap<String, String> byName, KeyOffer offer) {

        static Keys of(SortedMap<String, String> byName) {
            var digest = UUID.nameUUIDFromBytes(String.join(",", byName.keySet()).getBytes(StandardCharsets.UTF_8));
            return new Keys(byName, new KeyOffer(byName.size(), Long.toHexString(digest.getLeastSignificantBits())));
        }
    }

    @Override
    public void offer(Collection<String> offered) {
        var prefix = PartitionNames.beforeKey(group);
        var byName = new TreeMap<String, String>();
        for (var key : offered) {
            var name = context.asName().apply(prefix + key);
            if (key.isEmpty()) {
                throw new IllegalArgumentException("a key of " + written + " is empty");
            }
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException("the key '" + key + "' of " + written + " must be 1 to "
                        + (200 - prefix.length()) + " of the characters A-Z a-z 0-9 . _ : -");
            }
            byName.put(name.substring(prefix.length()), key);
        }
        synchronized (this) {
            if (!byName.equals(keys.byName)) {
                keys = Keys.of(byName);
                // If the request fails, the next read shows that, and repeats it.
                var unused = claims.map(mine -> mine.offer(keys));
            }
        }
    }

    @Override
    public void onDifferentKeys(Runnable action) {
        onDifferentKeys.add(action);
    }

    @Override
    public synchronized List<Partition> owned() {
        return claims.map(KeyClaims::owned).orElse(List.of());
    }

    @Override
    public KeyFirings report(String method, String schedule, List<KeyReport> reports) {
        Optional<String> session;
        synchronized (this) {
            session = claims.map(mine -> mine.session().session());
        }
        List<@Nullable KeyReport> body = new ArrayList<@Nullable KeyReport>(reports);
        var request = new KeyFiringsRequest(session, Optional.of(schedule), Optional.of(body));
        return context.client().reportKeys(group, method, request);
    }

    @Override
    public CompletableFuture<?> settled() {
        return settled.copy();
    }

    @Override
    public CompletableFuture<?> leave() {
        CompletableFuture<?> work;
        synchronized (this) {
            hasLeft = true;
            closeClaims();
            work = finished.copy();
        }
        settled.complete(true);
        return work;
    }

    synchronized boolean hasLeft() {
        return hasLeft;
    }

    private void closeClaims() {
        claims.ifPresent(last -> finished = CompletableFuture.allOf(finished, last.close()));
    }

    /** Joins the group in the current session, unless it has. */
    void begin() {
        var unused = predecessor.thenRunAsync(
                () -> context.keeper().living().ifPresent(this::joinIfAllowed), context.executor());
    }

    private void joinIfAllowed(ActiveSession session) {
        if (hasLeft() || !session.isAlive()) {
            return;
        }
        try {
            var obstacle = count.flatMap(declared -> declared.obstacle(session.session()));
            if (obstacle.isEmpty()) {
                joinIn(session);
                return;
            }
            if (!obstacle.get().equals(refusal)) {
                refusal = obstacle.get();
                LOG.warn("{} Unless a deployment is changing the count, give all instances the same one", refusal);
            }
            settled.complete(true); // its share is nothing
        } catch (RuntimeException | Error e) {
            if (!isWorthRepeating(session, e, true)) {
                return;
            }
        }
        later(WITH_OTHER_COUNT, () -> joinIfAllowed(session));
    }

    private void joinIn(ActiveSession session) {
        KeyClaims begun;
        synchronized (this) {
            var living = context.keeper().living().filter(session::equals);
            if (hasLeft || living.isEmpty() || claims.map(KeyClaims::session).equals(living)) {
                return;
            }
            closeClaims(); // the listener hears of the lost keys before it gets them again
            begun = new KeyClaims(written, living.get(), context, listener, callbacks);
            claims = Optional.of(begun);
            var unused = begun.offer(keys).whenCompleteAsync((any, failed) -> read(begun), context.executor());
        }
    }

    private void read(KeyClaims mine) {
        read(mine, "0", Duration.ZERO);
    }

    /** Runs in the executor. */
    private void read(KeyClaims mine, String version, Duration wait) {
        if (!mine.isOpen()) {
            return;
        }
        try {
            var seen = context.client().partitions(group, version, wait);
            var toAgree = timeToAgree(seen);
            var requests = mine.follow(seen, toAgree.isEmpty());
            var unused = CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new))
                    .thenRun(() -> followed(mine, seen, requests.isEmpty() ? toAgree : Optional.of(Duration.ZERO)))
                    .exceptionally(failure -> {
                        failed(mine, failure instanceof CompletionException ? cause(failure) : failure);
                        return null;
                    });
        } catch (RuntimeException | Error e) { // if this loop ended, the process could own keys without knowing it
            failed(mine, e);
        }
    }

    /** How long no key should move yet; empty if the members agree, or have had their time. */
    private synchronized Optional<Duration> timeToAgree(PartitionGroup seen) {
        long now = context.timers().nanos();
        if (seen.instances().stream().flatMap(instance -> instance.offer().stream()).distinct().count() <= 1) {
            differingSince = Optional.empty();
        } else if (differingSince.isEmpty()) {
            differingSince = Optional.of(now);
            onDifferentKeys.forEach(action -> context.executor().execute(SerialExecutor.guarded(action)));
        }
        return differingSince
                .map(since -> Duration.ofMillis(TO_AGREE.minusNanos(now - since).toMillis()))
                .filter(left -> left.toMillis() > 0);
    }

    private static Throwable cause(Throwable failure) {
        return Optional.ofNullable(failure.getCause()).orElse(failure);
    }

    /** @param soon how long the next read may wait, if that is not until a change: not at all after requests */
    private void followed(KeyClaims mine, PartitionGroup seen, Optional<Duration> soon) {
        refusal = "";
        if (mine.hasItsShare()) {
            callbacks.execute(() -> context.executor().execute(() -> settled.complete(true)));
            if (soon.isEmpty()) {
                reportShare(mine);
            }
        }
        var wait = soon.orElse(mine.isAtKeyLimit() ? AT_KEY_LIMIT : LongWait.ONE_WAIT);
        long size = seen.instances().stream().mapToLong(instance -> instance.claims().size()).sum();
        later(BETWEEN_READS.plus(FOR_EACH_KEY.multipliedBy(size)), () -> read(mine, seen.version(), wait));
    }

    private void reportShare(KeyClaims mine) {
        var now = "owns " + mine.owned().size() + " keys of " + group;
        if (mine.isAtKeyLimit()) {
            now += ", and leaves others without an owner: an instance has at most " + PartitionNames.MOST_KEYS
                    + " keys, in all groups together. Start more instances, or use fewer keys";
        }
        if (!now.equals(share)) {
            share = now;
            LOG.atLevel(mine.isAtKeyLimit() ? Level.WARN : Level.INFO).log(now);
        }
    }

    private void failed(KeyClaims mine, Throwable failure) {
        if (isWorthRepeating(mine.session(), failure, mine.isOpen())) {
            later(AFTER_FAILURE, () -> read(mine));
        }
    }

    /** Logs no exceptions of other libraries, whose messages may contain secrets. */
    private boolean isWorthRepeating(ActiveSession session, Throwable failure, boolean isMember) {
        if (SessionKeeper.hasEnded(failure)) {
            context.keeper().ended(session);
            return false;
        }
        var said = SessionKeeper.describe(failure);
        boolean isNew = !(failure instanceof SynodException.Unavailable
                        || failure instanceof SynodException.UnknownOutcome
                        || said.equals(refusal))
                && isMember;
        refusal = isNew ? said : refusal;
        LOG.atLevel(isNew ? Level.WARN : Level.DEBUG)
                .log("a request about the partitions of {} failed and is repeated: {}", group, said);
        return true;
    }

    private void later(Duration delay, Runnable step) {
        context.timers().after(delay, () -> context.executor().execute(step));
    }
}
