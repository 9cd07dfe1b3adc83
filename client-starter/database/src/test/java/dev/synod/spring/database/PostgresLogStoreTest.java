package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.sharedlog.LogStore.RowId;
import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.spring.fence.Postgres;
import dev.synod.testreport.Await;
import dev.synod.testreport.PgBouncer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresLogStoreTest extends LogStoreContract {

    @Override
    String emptyDatabase() {
        return Databases.postgres();
    }

    private static JdbcLogStore impatient(String url) {
        return new JdbcLogStore(
                new LogDatabase(() -> DriverManager.getConnection(url), Optional.empty(), Duration.ofMillis(500)));
    }

    @Test
    void itWorksThroughAPoolerAndLeavesNothingInItsSessions(@TempDir Path directory) throws Exception {
        var database = Databases.name();
        Databases.jdbc(url).execute("create database " + database);
        var server = URI.create(Postgres.url().substring("jdbc:".length()));
        try (var pooler = new PgBouncer(directory, server.getHost(), server.getPort(), database)) {
            url = pooler.url() + "?user=postgres";
            store = Databases.store(url);

            writeTogether();

            assertThat(pooler.leftovers()).isEmpty();
        }
    }

    @Test
    void itWorksIfTransactionsAreSerializableByDefault() throws Exception {
        url += "&options=-c%20default_transaction_isolation=serializable";

        writeTogether();
    }

    @Test
    void anAppendWithoutAnAnswerHasAnUnknownOutcomeAndTheNextCallConnectsAgain() throws Exception {
        store.createTables();
        try (var hasty = impatient(url);
                var other = DriverManager.getConnection(url);
                var statement = other.createStatement()) {
            Await.eventually("it has connected", () -> !hasty.read(0, 1).isEmpty());
            other.setAutoCommit(false);
            statement.execute("lock table synod_head");

            assertThatThrownBy(() -> append(hasty, RowId.ORIGIN)).isInstanceOfSatisfying(
                    LogStoreException.class, failed -> assertThat(failed.mayHaveAppended()).isTrue());
            Await.eventually("it reads again", () -> !hasty.read(0, 1).isEmpty());
        }
    }

    @Test
    void aServerThatAcceptsAndIsSilentIsGivenUp() throws Exception {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                var hasty = impatient("jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/x?sslmode=disable")) {
            assertThatThrownBy(() -> append(hasty, RowId.ORIGIN))
                    .hasMessageContaining("no connection within 500 ms")
                    .isInstanceOfSatisfying(
                            LogStoreException.class, failed -> assertThat(failed.mayHaveAppended()).isFalse());
        }
    }

    /** It creates the tables, fills them, and then adds their keys. */
    @Test
    void theEmptyLogOfARestoreUnderWayStaysEmpty() {
        store.createTables();
        var jdbc = Databases.jdbc(url);
        jdbc.execute("truncate synod_log; alter table synod_log drop constraint synod_log_pkey");

        assertThatThrownBy(() -> store.read(0, 1)).isInstanceOf(LogStoreException.class);
        assertThat(jdbc.queryForList("select n from synod_log")).isEmpty();
    }

    @Test
    void aFailureDoesNotShowThePassword() {
        try (var wrong = Databases.store("jdbc:nosuch://host/db?password=secret")) {
            assertThatThrownBy(wrong::check).isInstanceOf(LogStoreException.class).message().doesNotContain("secret");
        }
    }
}
