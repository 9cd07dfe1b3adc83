package dev.synod.node;

import dev.synod.service.explanation.JobClock;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/** Clocks for tests of the engine, which has no parser of cron expressions. They know one: every ten seconds. */
public final class JobClocks {

    public static final JobClock MACHINE = of(InstantSource.system());

    static final String EVERY_TEN_SECONDS = "cron */10 * * * * * in UTC";

    private JobClocks() {}

    static JobClock of(InstantSource wall) {
        return new JobClock(wall, text -> {
            if (!EVERY_TEN_SECONDS.equals("cron " + text + " in UTC")) {
                throw new IllegalArgumentException(text);
            }
            return after -> after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(10 - after.getSecond() % 10);
        });
    }
}
