package dev.synod.client.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.Elections;
import dev.synod.client.HeldLock;
import dev.synod.client.Locks;
import dev.synod.client.SessionSettings;
import dev.synod.client.SynodClient;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.embedded.VirtualTimers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;

/** One run of a scenario: the real engine, whose clock stands still, and processes with clocks of their own. */
final class Race implements AutoCloseable {

    static final Duration TTL = Duration.ofSeconds(12);
    static final Executor THREADS = task -> new Thread(task).start();

    private static final int MOST_TICKS = 40;

    private final EmbeddedCluster cluster = EmbeddedCluster.on(new VirtualTimers());
    private final List<Instance> instances = new ArrayList<>();

    /** A process of the application. */
    record Instance(SynodClient client, Clock clock, SessionKeeper keeper) {

        Locks locks() {
            return new SessionLocks(client, keeper, clock, THREADS);
        }

        Elections elections() {
            return new SessionElections(client, keeper, clock, THREADS, "value");
        }
    }

    /** The constructor of a keeper. */
    interface Keepers {

        SessionKeeper make(SynodClient client, Timers timers, Executor executor, SessionSettings settings);
    }

    Instance start(String name) {
        return start(name, SessionKeeper::new);
    }

    /** Returns when the process has its session. */
    Instance start(String name, Keepers keepers) {
        var client = inOneStep(cluster.connect());
        var clock = new Clock();
        var instance = new Instance(client, clock, keepers.make(client, clock, THREADS, SessionSettings.of(name, TTL)));
        instances.add(instance);
        instance.keeper().start();
        rest();
        return instance;
    }

    /**
     * The engine's part of a request runs without a switch of threads, so that the schedules vary the client. A release
     * in the background has a thread of its own, as with a real cluster.
     */
    private static SynodClient inOneStep(SynodClient client) {
        var proxy = new ProxyFactory(SynodClient.class, (MethodInterceptor) call -> {
            if (call.getMethod().getName().equals("beginRelease")) {
                var names = call.getArguments();
                Runnable release = () -> inOneStep(client).release((String) names[0], (String) names[1]);
                return Optional.of(CompletableFuture.runAsync(release, THREADS).thenApply(done -> true));
            }
            org.pastalab.fray.runtime.Runtime.onSkipScheduling("request");
            try {
                return AopUtils.invokeJoinpointUsingReflection(client, call.getMethod(), call.getArguments());
            } finally {
                org.pastalab.fray.runtime.Runtime.onSkipSchedulingDone("request");
            }
        });
        return (SynodClient) proxy.getProxy();
    }

    static boolean isFree(Locks locks, String lock) {
        var held = locks.tryAcquire(lock, Duration.ZERO);
        held.ifPresent(HeldLock::close);
        return held.isPresent();
    }

    /** Starts each action in a thread of its own, and waits for them all. */
    static void together(Runnable... actions) {
        var threads = new ArrayList<Thread>();
        for (var action : actions) {
            threads.add(Thread.ofPlatform().start(action));
        }
        for (var thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
        }
    }

    /** Returns when no other thread can run: only then does Fray end a timed wait. It takes no time. */
    static void rest() {
        try {
            assertThat(new CountDownLatch(1).await(1, TimeUnit.DAYS)).isFalse();
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** Lets at most two seconds pass in all processes, which is less than any wait of a scenario and the TTL. */
    void eventually(String what, BooleanSupplier condition) {
        rest();
        for (int tick = 0; tick < MOST_TICKS && !condition.getAsBoolean(); tick++) {
            instances.forEach(instance -> instance.clock().advance(Duration.ofMillis(50)));
            rest();
        }
        assertThat(condition.getAsBoolean()).as(what).isTrue();
    }

    @Override
    public void close() {
        instances.forEach(instance -> instance.keeper().close());
        cluster.close();
    }

    /** A clock that any thread may advance. That thread runs the due tasks. */
    static final class Clock implements Timers {

        private record Due(long at, long number, Runnable task) {}

        private final PriorityQueue<Due> due =
                new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::number));
        private volatile long now;
        private long number;

        @Override
        public long nanos() {
            return now;
        }

        @Override
        public synchronized Timer after(Duration delay, Runnable task) {
            if (!delay.isPositive()) {
                THREADS.execute(task);
                return () -> {};
            }
            var added = new Due(now + delay.toNanos(), number++, task);
            due.add(added);
            return () -> cancel(added);
        }

        private synchronized void cancel(Due added) {
            due.remove(added);
        }

        /** Time passes, and the timers' thread does not notice yet. */
        synchronized void jump(Duration time) {
            now = now + time.toNanos();
        }

        void advance(Duration time) {
            jump(time);
            takeDue().forEach(Runnable::run);
        }

        private synchronized List<Runnable> takeDue() {
            var tasks = new ArrayList<Runnable>();
            while (!due.isEmpty() && due.peek().at() <= now) {
                tasks.add(due.remove().task());
            }
            return tasks;
        }
    }
}
