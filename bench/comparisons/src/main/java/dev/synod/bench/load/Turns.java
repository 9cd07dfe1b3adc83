package dev.synod.bench.load;

import dev.synod.bench.load.Contender.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Gives each trial short turns in a shuffled order, so that a noisy machine hits all alike. */
public final class Turns implements AutoCloseable {

    private static final int WARM_ROUNDS = 3;

    private final Plan plan;
    private final Supplier<Map<String, Duration>> processorTimes;
    private final Map<String, Work> works = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());

    /**
     * How long to measure.
     *
     * @param warmUp for each system whose servers are JVMs, shared by its trials. Any other gets a quarter
     */
    public record Plan(Duration warmUp, int rounds, Duration turn) {}

    /** @param processorTimes what each kind of process has used so far */
    public Turns(Plan plan, Supplier<Map<String, Duration>> processorTimes) {
        this.plan = plan;
        this.processorTimes = processorTimes;
    }

    /** Sets the contenders up, warms them up and measures them. Returns the figures by the name of each trial. */
    public Map<String, Figures> measure(Collection<Trial> wanted) throws Exception {
        var trials = new LinkedHashMap<String, Trial>();
        var results = new LinkedHashMap<String, Figures>();
        for (var trial : wanted) {
            trials.putIfAbsent(trial.name(), trial);
            results.putIfAbsent(trial.name(), new Figures());
            if (!works.containsKey(trial.contender().name())) {
                works.put(trial.contender().name(), trial.contender().setUp().call());
            }
        }
        var order = new ArrayList<>(trials.values());
        for (int round = 1 - WARM_ROUNDS; round <= plan.rounds(); round++) {
            System.err.println(round < 1 ? "warming up" : "round " + round + " of " + plan.rounds());
            Collections.shuffle(order);
            for (var trial : order) {
                var figures = Objects.requireNonNull(results.get(trial.name()));
                if (round < 1) {
                    warmUp(trial, order, figures);
                } else {
                    turn(trial, plan.turn(), figures);
                }
            }
        }
        return results;
    }

    private void warmUp(Trial trial, List<Trial> all, Figures figures) throws Exception {
        var contender = trial.contender();
        long sharing = all.stream().filter(other -> other.contender().system().equals(contender.system())).count();
        var cold = new Figures();
        turn(trial, plan.warmUp().dividedBy(sharing * WARM_ROUNDS * (contender.warmsUpSlowly() ? 1 : 4)), cold);
        figures.lostUpdates += cold.lostUpdates;
        figures.failures.addAndGet(cold.failures());
    }

    private void turn(Trial trial, Duration length, Figures figures) throws Exception {
        var work = Objects.requireNonNull(works.get(trial.contender().name()));
        var updatesBefore = work.updates().map(LongSupplier::getAsLong);
        var usedBefore = processorTimes.get();
        long start = System.nanoTime();
        var callers = threads.invokeAll(IntStream.range(0, trial.traffic().threads())
                .<Callable<Samples>>mapToObj(thread -> () -> call(trial, thread, start + length.toNanos(), figures))
                .toList());
        work.awaitRest().run();
        double seconds = (System.nanoTime() - start) / 1e9;
        processorTimes.get().forEach((user, time) ->
                figures.used.merge(user, time.minus(usedBefore.getOrDefault(user, Duration.ZERO)), Duration::plus));

        int calls = 0;
        for (var caller : callers) {
            calls += caller.get().count();
            figures.latencies.addAll(caller.get());
        }
        figures.rates.add(calls / seconds);
        if (updatesBefore.isPresent()) {
            // A call that failed may have made its update.
            figures.lostUpdates += Math.max(0, updatesBefore.get() + calls - work.updates().orElseThrow().getAsLong());
        }
    }

    private Samples call(Trial trial, int thread, long end, Figures figures) {
        var work = Objects.requireNonNull(works.get(trial.contender().name()));
        var latencies = new Samples();
        for (int call = 0; call == 0 || System.nanoTime() - end < 0; call++) {
            long begin = System.nanoTime();
            try {
                work.call().run(thread, trial.traffic().key(thread, call));
                latencies.add((System.nanoTime() - begin) / 1e6);
            } catch (Exception failed) {
                if (figures.failures.getAndIncrement() == 0) {
                    System.err.println(trial.name() + ": " + failed);
                }
            }
        }
        return latencies;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
