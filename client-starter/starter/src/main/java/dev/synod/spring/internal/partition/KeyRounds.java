package dev.synod.spring.internal.partition;

import dev.synod.client.Lease;
import dev.synod.client.LeaseLostException;
import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.call.LeaseInvocation;
import dev.synod.spring.internal.call.LeaseSource;
import dev.synod.spring.internal.call.WorkResult;
import dev.synod.spring.internal.schedule.CallOrder;
import dev.synod.spring.internal.schedule.Limit;
import dev.synod.spring.internal.schedule.Runner;
import dev.synod.spring.internal.schedule.ScheduledWork;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * Calls a partitioned method once for each key that this instance owns. A round is over when each of its calls has
 * ended or hangs. The key of a hung call is left out of the next rounds.
 */
final class KeyRounds extends ScheduledWork {

    /** So many keys and causes the failure of a plain call shows. */
    private static final int MOST_SHOWN = 10;

    private final Attendance attendance;
    private final GroupParticipation group;
    private final Limit limit;

    /** Present if the method has a cron expression. It decides on the calls for that. */
    private final Optional<KeyCalendar> calendar;

    /** The keys whose scheduled calls wait or run. */
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    KeyRounds(Declaration declared, Attendance attendance, int concurrency, Runner runner) {
        super(declared, runner);
        this.attendance = attendance;
        group = attendance.group();
        limit = Limit.of(concurrency);
        calendar = declared.cron().map(schedule -> new KeyCalendar(this, group, schedule, runner));
        calendar.ifPresent(present -> group.add(new PartitionListener() {
            @Override
            public void assigned(Partition partition) {
                present.wake();
            }
        }));
        attendance.serve(this::isScheduled);
    }

    @Override
    protected void scheduleChanged() {
        attendance.adjust();
        calendar.filter(any -> runner().isRunning()).ifPresent(KeyCalendar::wake);
    }

    /** The first round waits for this instance's share, so it needs a thread. */
    @Override
    protected CompletableFuture<Boolean> due(Optional<Instant> firing) {
        if (firing.isPresent()) {
            calendar.orElseThrow().fire(firing.get());
            return CompletableFuture.completedFuture(false);
        }
        return CompletableFuture.supplyAsync(group::owned, runner().ports().threads())
                .thenCompose(owned -> CompletableFuture.allOf(
                        owned.stream().map(this::callUnlessBusy).toArray(CompletableFuture<?>[]::new)))
                .handle((done, failure) -> {
                    if (failure != null) {
                        LoggerFactory.getLogger(KeyRounds.class).error("{} has got no keys", name(), failure);
                    }
                    return true;
                });
    }

    /** The result completes after the call's {@code over()}, so the next round finds the key free. */
    CompletableFuture<Boolean> callUnlessBusy(Partition partition) {
        return reserve(partition)
                ? callReserved(partition, new OneKey(group, Optional.of(partition))).overOrHung()
                : CompletableFuture.completedFuture(false);
    }

    /** Returns false if a call for the key waits or runs. Otherwise {@link #callReserved} must follow. */
    boolean reserve(Partition partition) {
        return busy.add(partition.key());
    }

    CallOrder callReserved(Partition partition, LeaseSource source) {
        var order = order(partition, source);
        var unused = order.over().thenRun(() -> {
            busy.remove(partition.key());
            calendar.ifPresent(KeyCalendar::wake);
        });
        limit.admit(order, () -> submit(order));
        return order;
    }

    private static CallOrder order(Partition partition, LeaseSource source) {
        return new CallOrder(source, "the call for the key " + partition.key());
    }

    /** Guards a call of the method. */
    void call(MethodInvocation invocation, LeaseInvocation rules) throws Throwable {
        guard(invocation, order -> {
            if (order.isPresent()) {
                return callForOneKey(order.get(), rules, invocation);
            }
            attendance.beginPlainCall();
            try {
                callForEachKey((ProxyMethodInvocation) invocation, rules);
                return null;
            } finally {
                attendance.endPlainCall();
            }
        });
    }

    /** The error handler must hear which key has failed. */
    private @Nullable Object callForOneKey(CallOrder order, LeaseInvocation rules, MethodInvocation invocation) {
        Partition partition;
        if (order.source() instanceof FiringCall call) {
            call.firing().attachTo(invocation);
            partition = call.key().partition();
        } else {
            partition = ((OneKey) order.source()).partition().orElseThrow();
        }
        try {
            return proceed(order, rules, invocation);
        } catch (Throwable e) {
            throw failure(partition.key(), e);
        }
    }

    private IllegalStateException failure(String keys, Throwable cause) {
        return new IllegalStateException(MisusedAnnotationException.named(method()) + " failed for " + keys, cause);
    }

    private void callForEachKey(ProxyMethodInvocation invocation, LeaseInvocation rules) {
        var keys = new ArrayList<String>();
        var causes = new ArrayList<Throwable>();
        int failed = 0;
        for (var partition : group.owned()) {
            try {
                var order = order(partition, new OneKey(group, Optional.of(partition)));
                proceed(order, rules, invocation.invocableClone());
            } catch (Throwable e) {
                if (++failed <= MOST_SHOWN) {
                    keys.add(partition.key());
                    causes.add(e);
                }
            }
        }
        if (failed > 0) {
            var more = failed > MOST_SHOWN ? " and " + (failed - MOST_SHOWN) + " more keys" : "";
            var failure = failure(String.join(", ", keys) + more, causes.get(0));
            causes.subList(1, causes.size()).forEach(failure::addSuppressed);
            throw failure;
        }
    }

    /** Lets a call run if its key is still here. */
    record OneKey(GroupParticipation group, Optional<Partition> partition) implements LeaseSource {

        @Override
        public Optional<? extends Lease> enter(@Nullable Object[] arguments) {
            return partition.filter(Partition::beginCall);
        }

        @Override
        public void leave(Lease lease, WorkResult result) {
            partition.ifPresent(Partition::endCall);
        }

        @Override
        public RuntimeException refusal(@Nullable Object[] arguments) {
            return new LeaseLostException(partition.orElseThrow().name(), partition.orElseThrow().fencingToken());
        }

        @Override
        public Runnable onLost(Lease lease, Runnable action) {
            return group.onLost(lease, action);
        }

        @Override
        public boolean waits() {
            return false;
        }
    }
}
