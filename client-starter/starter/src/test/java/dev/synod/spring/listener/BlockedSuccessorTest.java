package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.synod.api.clock.FirstPositions;
import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.fence.Postgres;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.listener.CausalCursor.Reader;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Does a successor say why it waits, if a paused process has locked its rows in PostgreSQL? */
@ExtendWith(OutputCaptureExtension.class)
class BlockedSuccessorTest {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Executor THREADS = task -> new Thread(task).start();

    @Test
    void itWarnsOnceForEachRowAndGoesOnAfterTheCommit(CapturedOutput log) throws Exception {
        var database = Postgres.shared();
        new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "listener").afterPropertiesSet();
        new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "fence").afterPropertiesSet();
        var guard = new FenceGuard(database);
        var cursor = JdbcCursorContract.cursor(database, database);
        cursor.begin(new Reader("orders", "blocked", 7), 0);
        cursor.begin(new Reader("orders", "restored", 7), 0);
        cursor.take(new Reader("orders", "quick", 7));

        try (var paused = database.getConnection(); var statement = paused.createStatement()) {
            paused.setAutoCommit(false);
            guard.check(paused, "blocked", 7);
            statement.executeUpdate("update synod_cursor set passed = 1 where name = 'blocked'");
            statement.executeUpdate("update synod_cursor set passed = 0 where name = 'restored'");

            var raised = CompletableFuture.runAsync(() -> guard.raise("blocked", 9), THREADS);
            var taken = CompletableFuture.supplyAsync(() -> cursor.take(new Reader("orders", "blocked", 9)), THREADS);
            var afterRestore = new Reader("orders", "restored", 509);
            var restored = JdbcCursorContract.cursor(database, database);
            restored.setCluster(FirstPositions.ONE.restoredAt(500));
            var followed = CompletableFuture.supplyAsync(() -> restored.take(afterRestore), THREADS);

            await().atMost(PATIENCE).untilAsserted(() -> assertThat(log.getAll())
                    .containsOnlyOnce("the row of blocked in synod_fence")
                    .containsOnlyOnce("the row of blocked in synod_cursor")
                    .containsOnlyOnce("the row of restored in synod_cursor")
                    .doesNotContain("the row of quick")
                    .contains("idle_in_transaction_session_timeout"));
            paused.commit();
            assertThat(raised).succeedsWithin(PATIENCE);
            assertThat(taken).succeedsWithin(PATIENCE).isEqualTo(OptionalLong.of(1));
            assertThat(followed).succeedsWithin(PATIENCE).isEqualTo(OptionalLong.of(0));
        }
    }
}
