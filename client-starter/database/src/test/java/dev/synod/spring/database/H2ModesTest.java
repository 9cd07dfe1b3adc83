package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Reports;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.testreport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;

/** Do all of Synod's tables work if H2 imitates another database? */
@Timeout(120)
class H2ModesTest {

    static class Snapshots {

        @Bean
        ReplicaSettings snapshots() {
            return ReplicaSettings.STANDARD.withSnapshots(5, Duration.ZERO);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Oracle", "MSSQLServer", "MySQL", "PostgreSQL"})
    void locksJobsAndEventsWorkAndTheLogIsTruncated(String mode, @TempDir Path directory) {
        var url = Databases.h2(directory) + ";MODE=" + mode;
        var books = Branch.books(url);
        List<Class<?>> parts = List.of(Teller.class, Reports.class, Audit.class, Snapshots.class);

        try (var branch = Branch.start(url, parts, "synod.client.listener.cursor=database", Starts.ALONE)) {
            assertThat(branch.bean(Teller.class).credit().balance()).isOne();

            for (var query : List.of("count(*) from heard", "count(*) from report", "min(n) from synod_log")) {
                Await.eventually(query, () -> Databases.number(books, "select " + query) > 0);
            }
        }
        Starts.locks(url, Starts.ALONE);
    }
}
