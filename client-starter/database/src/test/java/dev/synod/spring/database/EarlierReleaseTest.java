package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.database.Branch.Audit;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An application goes on with the tables that release 0.2.0 left. The file is a dump of {@link Depot} on the libraries
 * of commit c9803e66, and never changes. Its log has a snapshot and rows after it. A retry waits, and a killed instance
 * still has the lead and the keys. Of six events, two were heard, two are unread, and two wait in the outbox.
 */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
class EarlierReleaseTest {

    private static final Path DUMP = Path.of("src/test/resources/golden/0.2.0.sql");

    private final String url = Databases.postgres();
    private final JdbcTemplate books = Databases.jdbc(url);

    @BeforeEach
    void restore() throws IOException {
        books.execute(Files.readString(DUMP).replace("search_path TO '$user', 'public'", "search_path FROM CURRENT"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "13"})
    void itsJobsKeysAndEventsGoOn(String level, CapturedOutput output) {
        long token = number(books, "select max(token) from synod_fence");

        var branch = Branch.start(
                url,
                List.of(Depot.class, Audit.class),
                "synod.client.process=next",
                "synod.client.listener.cursor=database",
                "synod.client.database.level=" + level,
                "depot.catch-up=3s");
        try (branch) {
            var jobs = "select distinct job from done where instance = 'next'";
            Await.eventually("each job and the retry have run", () -> books.queryForList(jobs).size() == 7);
            Await.eventually("all are heard", () -> number(books, "select count(*) from heard") >= 6);
        }

        assertThat(books.queryForList("select balance from heard order by balance", Long.class))
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(number(books, "select min(firing) from done where instance = 'next' and job = 'north'"))
                .as("the token of a key")
                .isGreaterThan(token);
        assertThat(output).doesNotContain("applied the log differently");
        assertThat(Databases.level(url)).isEqualTo(level.isEmpty() ? 12 : 13);
    }

    @Test
    void withTheTimeOfTheRestoreNothingIsMadeUpOrRetried() {
        var now = Instant.now();

        var branch = Branch.start(
                url, List.of(Depot.class), "synod.client.process=copy", "synod.client.database.restored-at=" + now);
        try (branch) {
            var runs = "select count(*) from done where instance = 'copy' and job = 'fenced'";
            Await.eventually("it runs", () -> number(books, runs) >= 3);
        }

        assertThat(books.queryForList("select firing from done where instance = 'copy'", Long.class))
                .allMatch(firing -> firing >= now.getEpochSecond());
    }
}
