package dev.synod.client.internal;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import kotlin.Unit;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.LambdaExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.RandomnessProvider;
import org.pastalab.fray.core.scheduler.POSScheduler;

/**
 * Runs a scenario many times under Fray, which lets one thread run at a time and draws the next from a seed. A failed
 * assertion in any thread fails the test, and so does a thread that never ends.
 */
final class Schedules {

    private static final int MOST_STEPS = 2_000_000;

    private Schedules() {}

    /** {@code -Dseed=7} sets the first seed, and {@code -Dschedules=10000} their number. */
    static void explore(int schedules, Runnable scenario) {
        var next = new AtomicLong(Long.getLong("seed", 1));
        var failure = new TestRunner(configuration(
                        Integer.getInteger("schedules", schedules),
                        scenario,
                        () -> new ControlledRandom(
                                new ArrayList<>(), new ArrayList<>(), new Random(next.getAndIncrement()))))
                .run();
        if (failure != null) {
            throw new AssertionError(
                    "with -Dseed=" + (next.get() - 1) + " (see target/schedules/fray.log): " + failure, failure);
        }
    }

    private static Configuration configuration(int schedules, Runnable scenario, RandomnessProvider seeds) {
        var executor = new LambdaExecutor(() -> {
            scenario.run();
            return Unit.INSTANCE;
        });
        return new Configuration(
                new ExecutionInfo(executor, false, false, MOST_STEPS),
                Path.of("target", "schedules"),
                schedules,
                Integer.MAX_VALUE,
                new POSScheduler(seeds.getRandomness()),
                seeds,
                false,
                false,
                true, // a failure is returned, and does not end the JVM
                false,
                false,
                false,
                NetworkDelegateType.NONE,
                SystemTimeDelegateType.NONE,
                0,
                true, // a timed wait ends as soon as no thread can run, and not before
                false,
                false,
                false,
                false,
                false,
                null);
    }
}
