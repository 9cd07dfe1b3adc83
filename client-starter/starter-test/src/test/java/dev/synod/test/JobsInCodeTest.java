package dev.synod.test;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Firing;
import dev.synod.spring.JobDefinition;
import dev.synod.spring.Jobs;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.CurrentLease;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.annotation.Scheduled;

/** Does a job that is declared in code follow the rules of an annotated one? */
@Timeout(120)
class JobsInCodeTest {

    private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");
    private static final JobDefinition HOURLY = JobDefinition.cron("report", "0 0 * * * *", ZoneOffset.UTC);

    private final Town town = new Town();
    private final List<Instant> firings = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        town.close();
    }

    private void note() {
        firings.add(CurrentLease.run().firing());
    }

    private Town.Instance start(String name, JobDefinition job) {
        var instance = town.starts(name, Annotated.class);
        instance.bean(Jobs.class).schedule(job, this::note);
        town.advance(Duration.ZERO);
        return instance;
    }

    private static Instant hour(int number) {
        return MIDNIGHT.plus(ofHours(number));
    }

    @Test
    void twoInstancesRunEachFiringOnce() {
        start("a", HOURLY);
        start("b", HOURLY);

        town.advance(ofHours(3));

        assertThat(firings).containsExactly(hour(1), hour(2), hour(3));
    }

    @Test
    void aRateFiresAtItsMultiples() {
        town.advance(ofMinutes(25));
        start("a", JobDefinition.fixedRate("report", ofHours(1)));

        town.advance(ofMinutes(35));

        assertThat(firings).containsExactly(hour(0), hour(1));
    }

    @Test
    void aFailedRunIsRetried() {
        town.starts("a", Annotated.class).bean(Jobs.class).schedule(HOURLY.retries(1).retryPause(ofMinutes(1)), () -> {
            note();
            throw new IllegalStateException("the bank is down");
        });

        town.advance(ofMinutes(90));

        assertThat(firings).containsExactly(hour(1), hour(1));
    }

    /** The job fires at 01:00 and 02:00, and its instance is down from midnight until the minute. */
    @ParameterizedTest
    @CsvSource({"recent, 115, 1", "recent, 125, 0", "none, 115, 0", "1d, 125, 1"})
    void aFiringWithoutAnInstanceIsMadeUpByDefaultIfItIsAtMostAnHourLate(String catchUp, int minute, int runs) {
        var nightly = JobDefinition.cron("report", "0 0 1 * * *", ZoneOffset.UTC);
        var job = catchUp.equals("recent") ? nightly : nightly.catchUp(catchUp);
        start("a", job).close();
        town.advance(ofMinutes(minute));

        start("b", job);

        assertThat(firings).isEqualTo(Collections.nCopies(runs, hour(1)));
    }

    @Test
    void aJobIsReplaced() {
        var jobs = start("a", HOURLY).bean(Jobs.class);
        jobs.schedule(JobDefinition.cron("report", "0 0 */2 * * *", ZoneOffset.UTC), this::note);
        town.advance(ofHours(3));

        assertThat(firings).containsExactly(hour(2));
    }

    @Test
    void aWrongDefinitionIsRefusedWithItsCause() {
        var jobs = start("a", HOURLY).bean(Jobs.class);

        Map.of(
                        HOURLY.catchUp("sometimes"), "The job report has catchUp = 'sometimes'",
                        HOURLY.retries(-1), "has retries = -1",
                        JobDefinition.cron("report", "-", ZoneOffset.UTC), "synod pause report",
                        JobDefinition.cron("report", "0 0 * * *", ZoneOffset.UTC), "6 fields",
                        JobDefinition.fixedRate("report", Duration.ZERO), "a rate is from 1ms",
                        JobDefinition.fixedRate("my report", ofHours(1)), "no name for a job",
                        JobDefinition.fixedRate("annotated", ofHours(1)), "has the job annotated already")
                .forEach((job, cause) -> assertThatThrownBy(() -> jobs.schedule(job, this::note))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining(cause));

        town.advance(ofHours(1));
        assertThat(firings).as("the job that was declared before").containsExactly(hour(1));
    }

    /** The clocks of Berlin skip 02:30 on March 29, and show it twice on October 25. */
    @ParameterizedTest
    @CsvSource({
        "2026-03-28T12:00:00Z, 2026-03-29T01:00:00Z, 2026-03-30T00:30:00Z, ",
        "2026-10-24T12:00:00Z, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z, 2026-10-25T01:30:00Z"
    })
    void aDailyTimeIsOneFiringWhenTheClocksChange(
            Instant begin, Instant night, Instant next, @Nullable Instant repeated) {
        town.advance(Duration.between(MIDNIGHT, begin));
        start("a", JobDefinition.cron("report", "0 30 2 * * *", ZoneId.of("Europe/Berlin")).catchUp("3d"));

        town.advance(Duration.ofDays(2));

        assertThat(firings).containsExactly(night, next);
        assertThat(town.operator().firings("report", Optional.empty(), 10).firings())
                .filteredOn(firing -> firing.state() != Firing.State.succeeded)
                .allMatch(firing -> firing.state() == Firing.State.skipped)
                .extracting(Firing::firing)
                .isEqualTo(Stream.ofNullable(repeated).toList());
    }

    static class Annotated {

        @Scheduled(cron = Scheduled.CRON_DISABLED)
        @OncePerCluster("annotated")
        public void run() {}
    }
}
