package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.FileSystemUtils;

/** Two nodes of Galera take writes. Can a stale holder commit at the node that has not applied the newer token yet? */
@ExtendWith(MariaDb.class)
@Tag("long")
class GaleraTest {

    private static final Path LIBRARY = Path.of("/usr/lib/galera/libgalera_smm.so");

    private final List<Process> nodes = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void end() {
        nodes.forEach(node -> node.destroyForcibly().onExit().join());
    }

    @Test
    void aStaleHolderDoesNotCommitAtANodeThatIsBehind() throws IOException, SQLException {
        assumeTrue(Files.exists(LIBRARY), "There is no Galera. Install galera-4.");
        prepareTwoNodes();
        int founder = Ports.free();
        var ahead = start("ahead", founder, "");
        var behind = start("behind", Ports.free(), "127.0.0.1:" + founder);
        var atAhead = new JdbcTemplate(ahead);
        var atBehind = new JdbcTemplate(behind);
        new TableInitializer(ahead, DatabaseInitializationMode.ALWAYS, "fence").initializeDatabase();
        atAhead.execute("create table filler (number bigint primary key)");
        atAhead.execute("create table payout (token bigint primary key)");
        await().ignoreExceptions().until(() -> atBehind.queryForList("select * from payout").isEmpty());
        var paused = new FenceGuard(behind);
        var next = new FenceGuard(ahead);
        var transaction = new TransactionTemplate(new JdbcTransactionManager(behind));

        for (long round = 1; round <= 5; round++) {
            long token = 2 * round;
            await().ignoreExceptions().untilAsserted(() -> paused.raise("ledger", token));
            transaction.executeWithoutResult(valid -> {
                paused.guard("ledger", token);
                atBehind.update("insert into payout values (?)", token);
            });

            // The node applies in order, so it does not get to the next token while this table is locked.
            try (var blocker = behind.getConnection(); var statement = blocker.createStatement()) {
                statement.execute("lock tables filler read");
                long sent = sentBy(atBehind);
                var stale = CompletableFuture.runAsync(() -> transaction.executeWithoutResult(status -> {
                    paused.guard("ledger", token);
                    atBehind.update("insert into payout values (?)", -token);
                    atAhead.update("insert into filler values (?)", token);
                    next.raise("ledger", token + 1);
                }));
                Await.until("the commit is sent to the group", () -> sentBy(atBehind) > sent);
                statement.execute("unlock tables");

                assertThatThrownBy(stale::join).cause().isInstanceOf(ConcurrencyFailureException.class);
            }
        }

        assertThat(atBehind.queryForList("select token from payout", Long.class)).containsExactly(2L, 4L, 6L, 8L, 10L);
    }

    /** How many transactions a node has sent to the group. */
    private static long sentBy(JdbcTemplate node) {
        return node.query("show status like 'wsrep_replicated'", (row, number) -> row.getLong(2)).get(0);
    }

    /** The second node is a copy of the first. So the script that would transfer the state only names it. */
    private void prepareTwoNodes() throws IOException {
        var first = folder.resolve("ahead");
        Files.createDirectories(first.resolve("mysql"));
        start("ahead", Ports.free(), "");
        nodes.get(0).destroy();
        nodes.get(0).onExit().join();
        FileSystemUtils.copyRecursively(first, folder.resolve("behind"));
        var state = Files.readString(first.resolve("grastate.dat"))
                .replaceFirst("(?s).*uuid: +(\\S+)\\s+seqno: +(\\S+).*", "$1:$2");
        var script = Files.writeString(folder.resolve("wsrep_sst_copied"), """
                #!/bin/sh
                case "$*" in *donor*) echo done STATE ;; *) echo ready 127.0.0.1; echo STATE ;; esac
                """.replace("STATE", state));
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    private DataSource start(String name, int groupPort, String founder) throws IOException {
        int port = Ports.free();
        var log = Files.createTempFile(folder, name, ".log").toFile();
        var server = MariaDb.server(folder.resolve(name), port).redirectOutput(log);
        server.environment().merge("PATH", folder.toString(), (path, more) -> path + File.pathSeparator + more);
        server.command().addAll(List.of(
                "--binlog-format=row",
                "--wsrep-on=ON",
                "--wsrep-provider=" + LIBRARY,
                "--wsrep-cluster-address=gcomm://" + founder,
                "--wsrep-node-address=127.0.0.1:" + groupPort,
                "--wsrep-provider-options=gcache.size=32M;gmcast.listen_addr=tcp://127.0.0.1:" + groupPort
                        + ";ist.recv_addr=127.0.0.1:" + Ports.free(),
                "--wsrep-sst-method=copied"));
        nodes.add(server.start());
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(log).content().contains("Synchronized with group"));
        // Not by createDatabaseIfNotExist: each new connection would wait until its node has applied all writes.
        var url = "jdbc:mariadb://127.0.0.1:" + port + "/";
        new JdbcTemplate(new DriverManagerDataSource(url)).execute("create database if not exists shop");
        return new DriverManagerDataSource(url + "shop");
    }
}
