package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.rest.ServerProcess;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A holder's process is stopped by SIGSTOP in the middle of its transaction, after it has read and before it writes,
 * until the coordinator has ended its session and given the lock to another, and that has written and committed.
 */
@DisabledOnOs(OS.WINDOWS)
@Timeout(120)
class StoppedHolderIT {

    private static Optional<ServerProcess> server = Optional.empty();
    private static Optional<ConfigurableApplicationContext> next = Optional.empty();

    private final JdbcTemplate jdbc = new JdbcTemplate(Postgres.shared());

    @TempDir
    private Path directory;

    @BeforeAll
    static void start(@TempDir Path data) {
        server = Optional.of(new ServerProcess(data));
        next = Optional.of(LockedLedger.start(
                Postgres.url(), server.orElseThrow().awaitReady().address().toString()));
    }

    @AfterAll
    static void end() {
        next.ifPresent(ConfigurableApplicationContext::close);
        server.ifPresent(ServerProcess::close);
    }

    @BeforeEach
    void open() {
        jdbc.execute("create table ledger (amount bigint)");
        jdbc.execute("insert into ledger values (0)");
    }

    @AfterEach
    void close() {
        jdbc.execute("drop table ledger");
    }

    @Test
    void whatTheNextHolderWroteStaysAndTheStoppedOnesCommitFails() throws Exception {
        assertThat(stoppedAndReplaced("fenced")).isEqualTo("HOLDER StaleFencingTokenException");

        assertThat(amount()).isEqualTo(8);
    }

    @Test
    @Tag("long")
    void withoutTheAnnotationTheStoppedOneKnowsOfItsLossAndRollsBack() throws Exception {
        assertThat(stoppedAndReplaced("unfenced")).isEqualTo("HOLDER LeaseLostException");

        assertThat(amount()).isEqualTo(8);
    }

    private String stoppedAndReplaced(String how) throws Exception {
        Runnable nextHolder = () -> {
            // It waits for the lock, which the coordinator gives it when the other's session has ended.
            next.orElseThrow().getBean(LockedLedger.class).fenced(8, read -> assertThat(read).isZero());
            assertThat(amount()).isEqualTo(8);
        };
        var coordinator = server.orElseThrow().address().toString();
        return StoppedHolder.says(LockHolderProcess.class, directory, nextHolder, Postgres.url(), coordinator, how);
    }

    private long amount() {
        return jdbc.queryForList("select amount from ledger", Long.class).get(0);
    }
}
