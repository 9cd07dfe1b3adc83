package dev.synod.spring.boot;

import dev.synod.api.Run;
import dev.synod.client.Elections.Candidacy;
import dev.synod.client.HeldLock;
import dev.synod.client.Leadership;
import dev.synod.client.Lease;
import dev.synod.client.LockOptions;
import dev.synod.client.Locks;
import dev.synod.client.Runs;
import dev.synod.client.Runs.Claim;
import dev.synod.client.Runs.ClaimOptions;
import dev.synod.client.Runs.ClaimTerms;
import dev.synod.client.Runs.ClaimedRun;
import dev.synod.client.Runs.HungCall;
import dev.synod.client.Runs.News;
import dev.synod.client.Runs.Watch;
import dev.synod.client.SynodException;
import dev.synod.spring.internal.leader.PlainElections;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A cluster of one process that a test decides for. */
final class FakeCluster implements Locks, PlainElections, Runs {

    final List<String> story = new CopyOnWriteArrayList<>();
    final Map<String, FakeCandidacy> candidacies = new ConcurrentHashMap<>();
    final Map<String, FakeLease> held = new ConcurrentHashMap<>();
    final Map<Instant, FakeLease> runs = new ConcurrentHashMap<>();
    final AtomicLong tokens = new AtomicLong();

    /** The jobs of which another process has a run. */
    final Set<String> working = ConcurrentHashMap.newKeySet();

    /** What a claim gets instead of an answer. */
    volatile Optional<RuntimeException> obstacle = Optional.empty();

    FakeLease holdOf(String lock) {
        return Optional.ofNullable(held.get(lock)).orElseThrow();
    }

    FakeCandidacy candidacyIn(String election) {
        return Optional.ofNullable(candidacies.get(election)).orElseThrow();
    }

    @Override
    public Optional<HeldLock> tryAcquire(String lock, Duration wait) {
        var lease = new FakeLease(lock, tokens.incrementAndGet(), Instant.MIN);
        if (held.putIfAbsent(lock, lease) != null) {
            return Optional.empty();
        }
        story.add("acquired " + lock);
        return Optional.of(lease);
    }

    @Override
    public Optional<HeldLock> tryAcquire(String lock, LockOptions options, Duration wait) {
        if (!options.equals(LockOptions.EXCLUSIVE)) {
            throw new UnsupportedOperationException();
        }
        return tryAcquire(lock, wait);
    }

    @Override
    public Optional<HeldLock> tryAcquireAll(SortedSet<String> locks, Duration wait) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isCurrent(String lock, long fencingToken) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Candidacy stand(String election) {
        story.add("stands in " + election);
        return candidacies.computeIfAbsent(election, FakeCandidacy::new);
    }

    /** Nothing is ever due. */
    @Override
    public List<News> due(List<Watch> jobs, Duration wait) {
        var first = jobs.stream()
                .filter(watch -> watch.position() == 0)
                .map(watch -> new News(watch.job().job(), List.of(), List.of(), 1))
                .toList();
        try {
            new CountDownLatch(first.isEmpty() ? 1 : 0).await();
        } catch (InterruptedException stopped) {
            throw new SynodException.Unavailable("interrupted", stopped);
        }
        return first;
    }

    @Override
    public Runnable reportHung(HungCall call) {
        return () -> {};
    }

    @Override
    public Optional<Run> find(String job, Instant firing) {
        return Optional.empty();
    }

    @Override
    public Claim tryClaim(ClaimOptions claim, ClaimTerms terms) {
        return claim(claim).<Claim>map(Claim.Granted::new).orElse(Claim.Denied.AT_WORK);
    }

    @Override
    public Optional<ClaimedRun> claim(ClaimOptions claim) {
        obstacle.ifPresent(thrown -> {
            story.add("refused " + claim.job());
            throw thrown;
        });
        if (!claim.overlap() && working.contains(claim.job())) {
            return Optional.empty();
        }
        var lease = new FakeLease(claim.job(), tokens.incrementAndGet(), claim.firing());
        if (runs.putIfAbsent(claim.firing(), lease) != null) {
            return Optional.empty();
        }
        story.add("claimed " + claim.job());
        return Optional.of(lease);
    }

    final class FakeCandidacy implements PlainCandidacy {

        private final String election;
        private final List<Consumer<Leadership>> listeners = new ArrayList<>();
        private Optional<Leadership> lead = Optional.empty();
        volatile Runnable beforeWithdrawal = () -> {};

        FakeCandidacy(String election) {
            this.election = election;
        }

        FakeLease grant() {
            var granted = new FakeLease(election, tokens.incrementAndGet(), Instant.MIN);
            lead = Optional.of(granted);
            listeners.forEach(listener -> listener.accept(granted));
            return granted;
        }

        void lose() {
            var lost = lead.orElseThrow();
            lead = Optional.empty();
            ((FakeLease) lost).lose();
        }

        @Override
        public String election() {
            return election;
        }

        @Override
        public boolean stands() {
            return true;
        }

        @Override
        public Optional<Leadership> leadership() {
            return lead;
        }

        @Override
        public Optional<String> leader() {
            return Optional.of("another");
        }

        @Override
        public void onGranted(Consumer<Leadership> listener) {
            listeners.add(listener);
        }

        @Override
        public void withdraw() {
            beforeWithdrawal.run();
            lead.ifPresent(released -> ((FakeLease) released).lost = true); // a release runs no listeners
            lead = Optional.empty();
            story.add("withdrew from " + election);
        }

        @Override
        public void standAgain() {
            story.add("stands again in " + election);
        }
    }

    final class FakeLease implements Leadership, HeldLock, ClaimedRun, Lease {

        private final String name;
        private final long token;
        private final Instant firing;
        private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
        private volatile boolean lost;

        FakeLease(String name, long token, Instant firing) {
            this.name = name;
            this.token = token;
            this.firing = firing;
        }

        void lose() {
            lost = true;
            listeners.forEach(Runnable::run);
        }

        int listeners() {
            return listeners.size();
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public long fencingToken() {
            return token;
        }

        @Override
        public boolean isValid() {
            return !lost;
        }

        @Override
        public Duration remaining() {
            return Duration.ZERO;
        }

        @Override
        public void onLost(Runnable action) {
            listeners.add(action);
            if (lost) {
                action.run();
            }
        }

        @Override
        public void close() {
            held.remove(name, this);
            story.add("released " + name);
        }

        @Override
        public Instant firing() {
            return firing;
        }

        @Override
        public int attempt() {
            return 1;
        }

        @Override
        public int round() {
            return 0;
        }

        @Override
        public void abandon() {}

        @Override
        public void onConfirmed(Runnable action) {}

        @Override
        public void succeeded() {
            story.add("succeeded " + name);
        }

        @Override
        public void skipped(String detail) {
            story.add("skipped " + name + ": " + detail);
        }

        @Override
        public void failed(String detail) {
            story.add("failed " + name + ": " + detail);
        }
    }
}
