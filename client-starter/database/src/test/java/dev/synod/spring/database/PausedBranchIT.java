package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.database.DatabaseLimitsTest.OftenTruncated;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Does a process that was paused while the log was truncated grant nothing from its old state? */
@Tag("long")
class PausedBranchIT {

    private static final Duration WAIT = Duration.ofSeconds(60);

    @Test
    void itGrantsNothingOnWakingAndThenGoesOn(@TempDir Path directory) throws IOException {
        var url = Databases.postgres();
        var jdbc = Databases.jdbc(url);
        try (var paused = new BranchProcess(url, "idle", directory.resolve("log"));
                var awake = Branch.start(url, List.of(OftenTruncated.class))) {
            Await.eventually("it has a lock", () -> paused.ask("lock door").startsWith("token"));
            paused.signal("STOP");
            var door = awake.locks().acquire("door", WAIT);
            long unseen = number(jdbc, "select max(n) from synod_log");
            var free = awake.locks().acquire("free-when-it-stopped", WAIT);
            Await.eventually("the rows that it has not read are deleted", () -> {
                for (int i = 0; i < OftenTruncated.ROWS; i++) {
                    awake.locks().acquire("busy", WAIT).close();
                }
                return number(jdbc, "select min(n) from synod_log") > unseen + 5;
            });

            paused.tell("valid");
            paused.tell("lock free-when-it-stopped");
            paused.signal("CONT");

            assertThat(paused.answers().reversed().subList(0, 2))
                    .contains("false")
                    .noneMatch(said -> said.startsWith("token"));
            Await.eventually("it knows the holder", () -> paused.ask("lock door").equals("taken"));
            free.close();
            door.close();
            Await.eventually("it has the lock again", () -> paused.ask("lock door").startsWith("token"));
            assertThat(Long.parseLong(paused.answers().getLast().substring("token ".length())))
                    .isGreaterThan(free.fencingToken());
        }
    }
}
