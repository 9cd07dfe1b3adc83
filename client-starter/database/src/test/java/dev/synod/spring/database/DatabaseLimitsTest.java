package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.api.event.CursorRequest;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.testreport.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.Bean;

/** Does the log need nothing of the application's pool, and stay small? */
@Timeout(180)
class DatabaseLimitsTest {

    private static final int ROWS = OftenTruncated.ROWS;

    private final String url = Databases.postgres();

    @Test
    void theSessionIsRenewedWhileThePoolIsExhausted() throws SQLException {
        var rows = "select max(n) from synod_log";
        try (var branch = Branch.start(
                        url, List.of(), "spring.datasource.hikari.maximum-pool-size=1", "synod.client.ttl=6s");
                var only = branch.bean(HikariDataSource.class).getConnection();
                var lock = branch.locks().acquire("door", Duration.ofSeconds(30))) {
            only.setAutoCommit(false);
            long before = number(Databases.jdbc(url), rows);

            Await.eventually("more than a TTL of renewals", () -> number(Databases.jdbc(url), rows) >= before + 4);

            assertThat(lock.isValid()).isTrue();
            assertThat(branch.bean(HikariDataSource.class).getHikariPoolMXBean().getIdleConnections()).isZero();
        }
    }

    @Test
    void theLiveRowsAreBoundedAndANewInstanceKnowsWhatWasDeleted() {
        var jdbc = Databases.jdbc(url);
        try (var branch = Branch.start(url, List.of(OftenTruncated.class));
                var old = branch.locks().acquire("door", Duration.ofSeconds(30))) {
            Await.eventually("ten snapshots' worth of rows, and those of three are left", () -> {
                for (int i = 0; i < ROWS / 2; i++) {
                    branch.locks().acquire("busy-" + i, Duration.ofSeconds(30)).close();
                }
                return number(jdbc, "select max(n) from synod_log") > 10 * ROWS
                        && number(jdbc, "select count(*) from synod_log") <= 3 * ROWS
                        && number(jdbc, "select count(*) from synod_snapshot") <= 3;
            });

            try (var late = Branch.start(url, List.of())) {
                assertThat(late.locks().isCurrent("door", old.fencingToken())).isTrue();
                assertThat(late.locks().tryAcquire("door", Duration.ZERO)).isEmpty();
            }
        }
    }

    @Test
    void tooLargeAStateIsRefusedWithTheRemedy() {
        var large = new Publication("large", Optional.empty(), "x".repeat(250_000));
        try (var branch = Branch.start(url, List.of())) {
            var events = branch.bean(Events.class);

            assertThatThrownBy(() -> IntStream.range(0, 100).mapToObj(number -> "t" + number).forEach(topic -> {
                var read = new CursorRequest(
                        Optional.of(events.publish(topic, large).sequence()),
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
                branch.bean(SynodClient.class).putCursor(topic, "reader", read, false); // else it would give way
            }))
                    .isInstanceOf(SynodException.Refused.class)
                    .hasMessageContainingAll("may fill it to " + (8 << 20) + " bytes", "free memory");
        }
    }

    /** A snapshot after a few rows, and no row is too young to be deleted. */
    static class OftenTruncated {

        static final int ROWS = 50;

        @Bean
        ReplicaSettings oftenTruncated() {
            return ReplicaSettings.STANDARD.withSnapshots(ROWS, Duration.ZERO);
        }
    }
}
