package dev.synod.spring.internal.schedule;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Do all processes name the same instant for the same firing? */
class ScheduleTest {

    private static final Instant YEAR = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "0 0 2 * * *, 2026-03-10T02:00:00Z, 2026-03-10T02:00:00.004Z",
        "0 0 2 * * *, 2026-03-10T02:00:00Z, 2026-03-10T09:17:00Z",
        "0 0 2 * * *, 2026-03-09T02:00:00Z, 2026-03-10T01:59:50Z",
        "* * * * * *, 2026-03-10T02:00:07Z, 2026-03-10T02:00:07.700Z",
        "0 0 0 1 1 *, 2026-01-01T00:00:00Z, 2026-11-10T02:00:00Z",
        "0 0 0 29 2 *, 2024-02-29T00:00:00Z, 2026-11-10T02:00:00Z"
    })
    void findsTheNewestFiring(String cron, Instant firing, Instant call) {
        assertThat(Schedule.cron(cron, ZoneOffset.UTC).newest(call)).isEqualTo(firing);
    }

    /** A start looks back for abandoned runs only until it finds a time that is not recent. */
    @ParameterizedTest
    @CsvSource({
        "0 0 2 * * MON-FRI, 2026-03-10T02:00:00Z",
        "0 0 9-17 * * *, 2026-03-11T11:00:00Z",
        "0 * * * * *, 2026-03-11T11:30:00Z"
    })
    void recentTimesHaveNoGaps(String cron, Instant oldest) {
        var schedule = Schedule.cron(cron, ZoneOffset.UTC);
        var now = Instant.parse("2026-03-11T12:30:00Z");

        for (var time = now.minus(Duration.ofDays(14)); time.isBefore(now); time = time.plusSeconds(1_800)) {
            assertThat(Schedule.isRecent(Optional.of(schedule), time, now))
                    .as("%s", time)
                    .isEqualTo(!time.isBefore(oldest));
        }
    }

    @Test
    void aFiringIsOfItsZone() {
        var berlin = Schedule.cron("0 0 2 * * *", ZoneId.of("Europe/Berlin"));
        assertThat(berlin.newest(Instant.parse("2026-07-10T00:00:01Z"))).isEqualTo("2026-07-10T00:00:00Z");
    }

    /** Clocks there are set back by half an hour: the expression then answers with the same hour again and again. */
    @ParameterizedTest
    @CsvSource({
        "2024-04-06T13:59:00Z, 2024-04-06T13:00:00Z",
        "2024-04-06T14:00:01Z, 2024-04-06T14:00:00Z",
        "2024-04-06T15:29:00Z, 2024-04-06T14:00:00Z",
        "2024-04-06T15:45:00Z, 2024-04-06T15:30:00Z",
        "2024-04-06T16:30:01Z, 2024-04-06T16:30:00Z"
    })
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aFiringIsFoundWhereTheExpressionStandsStill(Instant call, Instant firing) {
        var hourly = Schedule.cron("0 0 * * * *", ZoneId.of("Australia/Lord_Howe"));
        assertThat(hourly.newest(call)).isEqualTo(firing);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 0 * * * *", "0 */20 * * * *", "0 30 0 * * *", "0 30 1-3 * * *", "0 0 0 * * SUN"})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void noFiringIsBeforeTheLastAroundAnyChangeOfTheClocks(String cron) {
        var begin = Instant.parse("2024-01-01T00:00:00Z");
        var changes = ZoneId.getAvailableZoneIds().stream()
                .map(ZoneId::of)
                .filter(zone -> zone.getRules().nextTransition(begin) != null)
                .collect(Collectors.toMap(ZoneId::getRules, zone -> zone, (one, same) -> one));
        assertThat(changes).hasSizeGreaterThan(30);
        changes.forEach((rules, zone) -> {
            var firings = Schedule.cron(cron, zone);
            var change = requireNonNull(rules.nextTransition(begin)).getInstant();
            var last = Instant.MIN;
            for (int quarter = -12; quarter <= 16; quarter++) {
                var call = change.plusSeconds(900L * quarter + 1);
                var firing = firings.newest(call);
                assertThat(firing).as("%s at %s", zone, call).isBetween(last, call);
                assertThat(firings.times().next(firing)).as("%s after %s", zone, firing).isAfter(firing);
                last = firing;
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"2026-03-10T02:00:00Z", "2026-03-10T02:00:03Z", "2026-03-10T02:00:09.999Z"})
    void processesThatBeganAtDifferentTimesNameTheSameFiringOfARate(Instant begin) {
        assertThat(Schedule.every(Duration.ofSeconds(10)).newest(begin)).isEqualTo("2026-03-10T02:00:00Z");
    }

    /** Each zone with daylight saving, and each local time around its changes. */
    @Test
    void aDailyTimeFiresOnceADayWhateverTheClocksDo() {
        for (var zone : zonesThatChange()) {
            var change = requireNonNull(zone.getRules().nextTransition(YEAR));
            for (var one : List.of(change, requireNonNull(zone.getRules().nextTransition(change.getInstant())))) {
                for (int minutes = -90; minutes <= 90; minutes += 15) {
                    var time = one.getDateTimeBefore().plusMinutes(minutes);
                    var times = Schedule.cron("0 %d %d * * *".formatted(time.getMinute(), time.getHour()), zone)
                            .times();
                    var middle = time.atZone(zone).toInstant();
                    var from = middle.minus(Duration.ofHours(36));
                    var until = middle.plus(Duration.ofHours(36));

                    assertThat(times.newest(from, until, 9)).as("%s in %s", time, zone).hasSize(3);
                    assertThat(times.repeated(from, until))
                            .as("%s in %s", time, zone)
                            .hasSize(zone.getRules().getValidOffsets(time).size() / 2);
                }
            }
        }
    }

    @Test
    void anExpressionForEachHourGoesOnWhileTheClocksRepeatOne() {
        var times = Schedule.cron("0 30 * * * *", ZoneId.of("Europe/Berlin")).times();
        var from = Instant.parse("2026-10-24T23:00:00Z");

        assertThat(times.newest(from, from.plus(Duration.ofHours(4)), 9)).hasSize(4);
        assertThat(times.repeated(from, from.plus(Duration.ofHours(4)))).isEmpty();
    }

    private static Collection<ZoneId> zonesThatChange() {
        var byRules = ZoneId.getAvailableZoneIds().stream()
                .map(ZoneId::of)
                .filter(zone -> !zone.getRules().getTransitionRules().isEmpty())
                .collect(Collectors.toMap(
                        zone -> zone.getRules().getTransitionRules(), zone -> zone, (one, same) -> one));
        assertThat(byRules).hasSizeGreaterThan(20);
        return byRules.values();
    }
}
