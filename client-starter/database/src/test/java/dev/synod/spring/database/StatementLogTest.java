package dev.synod.spring.database;

import dev.synod.spring.fence.MariaDb;
import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What does an application meet if MariaDB's binary log has statements? */
@ExtendWith(MariaDb.class)
@DisabledIfSystemProperty(named = "mysql.url", matches = ".*", disabledReason = "It needs a server of its own.")
@Tag("long")
@Timeout(180)
class StatementLogTest {

    @Test
    void theStartNamesTheSettingAndTheRemedyWorks(@TempDir Path directory) throws IOException {
        int port = Ports.free();
        var log = directory.resolve("log");
        var command = MariaDb.server(directory, port).redirectOutput(log.toFile());
        command.command().addAll(List.of("--server-id=1", "--log-bin=binary", "--binlog-format=STATEMENT"));
        var server = command.start();
        try {
            Await.eventually("it runs", () -> Files.readString(log).contains("ready for connections"));
            var url = "jdbc:mariadb://127.0.0.1:" + port + "/shop?createDatabaseIfNotExist=true";

            Starts.refusal(url).contains("binlog_format=STATEMENT", "MIXED or ROW");
            Databases.jdbc(url).execute("set global binlog_format = 'MIXED'");
            Starts.locks(url);
            Databases.jdbc(url).execute("set global binlog_format = 'STATEMENT'");
            Starts.refusal(url).contains("binlog_format=STATEMENT");
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }
}
