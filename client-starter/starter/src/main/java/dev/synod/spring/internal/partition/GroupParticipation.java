package dev.synod.spring.internal.partition;

import dev.synod.api.KeyFirings.KeyFiring;
import dev.synod.api.KeyFiringsRequest.KeyReport;
import dev.synod.client.Lease;
import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.client.Partitions;
import dev.synod.client.Partitions.Membership;
import dev.synod.client.SynodException;
import dev.synod.client.internal.SerialExecutor;
import dev.synod.client.internal.SessionPartitions;
import dev.synod.client.internal.Timers;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.partition.PartitionRegistry.Ports;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;

/** This process's part in one group of partitions, from the moment the application is ready until it shuts down. */
final class GroupParticipation {

    private static final Logger LOG = LoggerFactory.getLogger(GroupParticipation.class);

    private final String name;
    private final GroupListeners listeners = new GroupListeners();

    /** The actions of the running calls that want to hear of a loss. A partition would keep them beyond their calls. */
    private final Map<Runnable, Lease> watches = new ConcurrentHashMap<>();

    private final Set<Lease> watched = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** The annotated method that gives the keys, or else the first one. */
    private Method declaration;

    private @Nullable KeySource source;

    /** Null before the context has started, and after it began to stop. */
    private @Nullable Started started;

    private volatile @Nullable Membership lastMember;

    private CompletableFuture<?> finished = CompletableFuture.completedFuture(true);

    GroupParticipation(String name, Method declaration) {
        this.name = name;
        this.declaration = declaration;
    }

    synchronized void keysFrom(KeySource given, Method method) {
        if (source != null && !source.equals(given)) {
            throw new MisusedAnnotationException(
                    method,
                    "gives the group " + name + " other keys than " + MisusedAnnotationException.named(declaration),
                    "Give the keys in one annotation, and only the name in the others. Or choose another name.");
        }
        source = given;
        declaration = method;
    }

    void add(PartitionListener listener) {
        listeners.add(listener);
    }

    synchronized void start(Ports ports) {
        if (started != null) {
            return;
        }
        try {
            SessionPartitions.requireGroup(ports.prefix() + name);
        } catch (IllegalArgumentException invalid) {
            throw new MisusedAnnotationException(
                    declaration, "is @Partitioned, and " + invalid.getMessage(), "Choose another name.");
        }
        if (source == null) {
            throw new MisusedAnnotationException(
                    declaration,
                    "is @Partitioned, but no annotation gives the group " + name + " its keys",
                    "Set keys, count or keysFrom in one of them.");
        }
        if (source instanceof KeySource.OfBean from
                && ports.beans().getBeanProvider(from.type()).getIfUnique() == null) {
            throw new MisusedAnnotationException(
                    declaration,
                    "has keysFrom = " + from.type().getName() + ", but there is no single bean of that type",
                    "Define one, for example with @Component, or mark one of several as @Primary.");
        }
        started = new Started(ports, source);
    }

    void join() {
        var now = started();
        if (now != null) {
            now.begin();
        }
    }

    private synchronized @Nullable Started started() {
        return started;
    }

    /** The keys of this instance. The first calls after a start wait for them, or each would find none. */
    List<Partition> owned() {
        var now = started();
        if (now == null) {
            return List.of();
        }
        now.begin();
        if (!now.settled.isDone()) {
            try {
                now.ports.timers().await(now.settled, now.ports.patience(), () -> now.settled.complete(true));
            } catch (SynodException.Unavailable interrupted) {
                return List.of();
            }
        }
        return ownedNow();
    }

    /** As {@link #owned}, but it neither joins nor waits. */
    List<Partition> ownedNow() {
        Membership member;
        synchronized (this) { // the listeners may hear of a key before the group has its member
            member = started == null ? null : started.member;
        }
        return member == null ? List.of() : member.owned();
    }

    /** As {@link Membership#report}. Calls still end after this process has left the group. */
    List<KeyFiring> report(String method, String schedule, List<KeyReport> reports) {
        return Objects.requireNonNull(lastMember).report(method, schedule, reports).firings();
    }

    synchronized void leave() {
        if (started != null) {
            started.end();
        }
        started = null;
    }

    synchronized boolean isFinished() {
        return finished.isDone();
    }

    /** Runs the action once if the key is lost, or if a shutdown stops waiting. Run the result to cancel this. */
    Runnable onLost(Lease partition, Runnable action) {
        watches.put(action, partition);
        if (watched.add(partition)) {
            partition.onLost(() -> watches.forEach((other, lease) -> {
                if (lease.equals(partition)) {
                    notifyLost(other);
                }
            }));
        }
        if (!partition.isValid()) {
            notifyLost(action);
        }
        return () -> watches.remove(action);
    }

    void interrupt() {
        watches.keySet().forEach(this::notifyLost);
    }

    private void notifyLost(Runnable action) {
        if (watches.remove(action) != null) {
            action.run();
        }
    }

    /** The time from one start of the context to its stop. */
    private final class Started {

        private final Ports ports;
        private final KeySource keys;
        private final Executor asking;
        private final CompletableFuture<Boolean> settled = new CompletableFuture<>();
        private volatile @Nullable Membership member;
        private boolean hasBegun;
        private boolean hasEnded;
        private Timers.Timer refresh = () -> {};

        /** The last failure of the bean in the log, which is repeated only if it changes. */
        private volatile String failure = "";

        private volatile int leftOut;

        Started(Ports ports, KeySource keys) {
            this.ports = ports;
            this.keys = keys;
            asking = new SerialExecutor(ports.threads());
        }

        void begin() {
            synchronized (GroupParticipation.this) {
                if (hasBegun) {
                    return;
                }
                hasBegun = true;
            }
            if (keys instanceof KeySource.Fixed fixed) {
                offer(List.copyOf(fixed.keys()));
            } else if (keys instanceof KeySource.Counted counted) {
                join(partitions -> partitions.join(name, counted.count(), listeners));
            }
            askSoon();
        }

        private void askSoon() {
            if (keys instanceof KeySource.OfBean from) {
                asking.execute(() -> ask(from));
            }
        }

        private void ask(KeySource.OfBean from) {
            try {
                offer(usable(ports.beans().getBean(from.type()).keys(), from));
                failure = "";
            } catch (Exception | Error e) { // Kotlin throws checked exceptions too
                if (!e.toString().equals(failure)) {
                    failure = e.toString();
                    LOG.warn("{} has not given the keys of {}. The last ones stay", from.type().getName(), name, e);
                }
            }
            synchronized (GroupParticipation.this) {
                refresh.cancel();
                if (!hasEnded) {
                    refresh = ports.timers().after(from.every(), this::askSoon);
                }
            }
        }

        /** One row without a name must not cost the other keys their owners. */
        private List<String> usable(Collection<String> given, KeySource.OfBean from) {
            var usable = given.stream().filter(StringUtils::hasLength).toList();
            int now = given.size() - usable.size();
            if (now > 0 && now != leftOut) {
                LOG.warn("{} has given keys of {} that are null or empty: {} of {}. Nobody works on these, and the"
                        + " others are not affected", from.type().getName(), name, now, given.size());
            }
            leftOut = now;
            return usable;
        }

        private void offer(List<String> known) {
            var joined = member;
            if (joined == null) {
                join(partitions -> partitions.join(name, known, listeners));
            } else {
                joined.offer(known);
            }
        }

        private void join(Function<Partitions, Membership> joining) {
            var partitions = ports.partitions().get();
            synchronized (GroupParticipation.this) {
                if (!hasEnded) {
                    var joined = joining.apply(partitions);
                    lastMember = joined;
                    member = joined;
                    joined.onDifferentKeys(this::askSoon);
                    var unused = joined.settled().thenRun(() -> settled.complete(true));
                }
            }
        }

        void end() {
            hasEnded = true;
            refresh.cancel();
            if (member != null) {
                finished = member.leave();
            }
            settled.complete(true);
        }
    }
}
