package dev.synod.spring.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.internal.call.AnnotationTexts;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.scheduling.annotation.Scheduled;

/** Is each {@code @Scheduled} with firing times read as Spring reads it? */
class ScheduleReaderTest {

    private static final Instant FRIDAY_NOON = Instant.parse("2026-03-13T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            abbreviatedZone | cron 0 0 2 * * * in Asia/Kolkata
            shortOffset     | cron 0 0 2 * * * in +08:00
            otherSpelling   | cron 0 0 2 * * MON in UTC
            compositeRate   | every PT1M30S
            rateInItsUnit   | every PT5M
            emptySettings   | every PT5S
            partlyDisabled  | every PT10S
            week            | cron 0 0 10 * * SAT,SUN in UTC; cron 0 0 8 * * MON-FRI in UTC
            rateAndCron     | cron 25 0 12 * * * in UTC; every PT10S
            """)
    void hasOneTextForWhatFiresAlike(String method, String text) throws Exception {
        assertThat(schedule(method).text()).isEqualTo(text);
    }

    /** All times are seconds after noon of a Friday. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            week        | 79200 165600 244800
            rateAndCron | 10 20 25 30
            twoRates    | 10 20 25 30 40 50 60
            """)
    void severalSchedulesFireAtTheTimesOfEach(String method, String seconds) throws Exception {
        var times = schedule(method).times();

        assertThat(Stream.iterate(times.next(FRIDAY_NOON), times::next)
                        .limit(seconds.split(" ", -1).length)
                        .map(firing -> String.valueOf(Duration.between(FRIDAY_NOON, firing).toSeconds())))
                .containsExactly(seconds.split(" ", -1));
    }

    @Test
    void aDelayBesideAnExpressionIsRefused() {
        assertThatThrownBy(() -> schedule("delayAndCron")).hasMessageContaining("with a fixedDelay");
    }

    private static Schedule schedule(String method) throws Exception {
        var beans = new DefaultListableBeanFactory();
        beans.addEmbeddedValueResolver(new StandardEnvironment()::resolvePlaceholders);
        return new ScheduleReader(new AnnotationTexts(beans)).firings(Methods.class.getMethod(method)).orElseThrow();
    }

    interface Methods {

        @Scheduled(cron = "0 0 2 * * *", zone = "IST")
        void abbreviatedZone();

        @Scheduled(cron = "0 0 2 * * *", zone = "GMT+8:00")
        void shortOffset();

        @Scheduled(cron = "0  0 2 ? * mon ", zone = "Etc/UTC")
        void otherSpelling();

        @Scheduled(fixedRateString = "1m30s")
        void compositeRate();

        @Scheduled(fixedRateString = "5", timeUnit = TimeUnit.MINUTES)
        void rateInItsUnit();

        @Scheduled(cron = "${job.cron:}", fixedDelayString = "${job.delay:}", fixedRateString = "${job.rate:5s}")
        void emptySettings();

        @Scheduled(cron = "-")
        @Scheduled(fixedRate = 10_000)
        void partlyDisabled();

        @Scheduled(cron = "0 0 8 * * MON-FRI", zone = "UTC")
        @Scheduled(cron = "0 0 10 * * SAT,SUN", zone = "UTC")
        void week();

        @Scheduled(fixedRate = 10_000)
        @Scheduled(cron = "25 0 12 * * *", zone = "UTC")
        void rateAndCron();

        @Scheduled(fixedRate = 10_000)
        @Scheduled(fixedRate = 25_000)
        void twoRates();

        @Scheduled(fixedDelay = 10_000)
        @Scheduled(cron = "0 0 2 * * *")
        void delayAndCron();
    }
}
