package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.internal.jdbc.TableInitializer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A holder's process is stopped by SIGSTOP in the middle of its transaction, after it has read and before it writes;
 * another holder writes and commits meanwhile. The tokens, 7 and 8, are given by the test.
 */
@DisabledOnOs(OS.WINDOWS)
@Timeout(90)
class FencingProofTest {

    private final JdbcTemplate jdbc = new JdbcTemplate(Postgres.shared());
    private final FenceGuard guard = new FenceGuard(Postgres.shared());

    @TempDir
    private Path directory;

    @BeforeEach
    void open() {
        new TableInitializer(Postgres.shared(), DatabaseInitializationMode.ALWAYS, "fence").initializeDatabase();
        jdbc.execute("delete from synod_fence where name = 'ledger'");
        new FencedApplicationTest.JdbcLedger(jdbc).open();
    }

    @AfterEach
    void close() {
        jdbc.execute("drop table ledger");
    }

    @Test
    void whatTheNextHolderWroteStaysAndTheStoppedOnesCommitFails() throws Exception {
        assertThat(stoppedAndReplaced("fenced"))
                .isEqualTo("HOLDER StaleFencingTokenException:"
                        + " the fencing token 7 of ledger is stale: the current one is 8");

        assertThat(amount()).isEqualTo(8);
    }

    /** Else the test above would show nothing. */
    @Test
    void withoutTheAnnotationWhatTheNextHolderWroteIsLost() throws Exception {
        assertThat(stoppedAndReplaced("unfenced")).isEqualTo("HOLDER committed");

        assertThat(amount()).isEqualTo(7);
    }

    private String stoppedAndReplaced(String how) throws Exception {
        Runnable nextHolder = () -> {
            guard.raise("ledger", 8);
            jdbc.update("update ledger set amount = 8 where id = 1");
        };
        return StoppedHolder.says(HolderProcess.class, directory, nextHolder, Postgres.url(), how);
    }

    private long amount() {
        return jdbc.queryForList("select amount from ledger", Long.class).get(0);
    }
}
