package dev.synod.testreport;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** PgBouncer in transaction mode before a database of PostgreSQL. Its clients take turns in two sessions. */
public final class PgBouncer implements AutoCloseable {

    private final int port = Ports.free();
    private final Process process;

    /** Skips the test if the program is missing. */
    public PgBouncer(Path directory, String host, int hostPort, String database) throws IOException {
        var program = Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new TestAbortedException("the program pgbouncer is missing"));
        var settings = Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                pooled = host=%s port=%d dbname=%s user=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                default_pool_size = 2
                server_round_robin = 1
                log_connections = 0
                log_disconnections = 0
                %s
                """.formatted(host, hostPort, database, port, user()));
        process = new ProcessBuilder(program.toString(), settings.toString()).redirectErrorStream(true).start();
        if (process.inputReader().lines().noneMatch(line -> line.contains("process up"))) {
            throw new IOException("pgbouncer has ended. Try it with " + settings);
        }
    }

    /** It refuses to run as root. */
    private static String user() {
        return System.getProperty("user.name").equals("root") ? "user = nobody" : "";
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/pooled";
    }

    /** What another client finds in each of the two sessions: changed settings, and prepared statements. */
    public String leftovers() throws SQLException {
        var question = """
                select concat((select string_agg(name, ' ') from pg_settings
                    where source = 'session' and (name like '%timeout' or name like 'default_transaction%'
                        or name = 'synchronous_commit')),
                    (select string_agg(statement, ' ') from pg_prepared_statements))""";
        var found = new StringBuilder();
        try (var one = DriverManager.getConnection(url() + "?prepareThreshold=0", "postgres", "");
                var other = DriverManager.getConnection(url() + "?prepareThreshold=0", "postgres", "")) {
            for (var connection : List.of(one, other)) {
                connection.setAutoCommit(false); // so that it keeps its session
                try (var statement = connection.createStatement();
                        var answer = statement.executeQuery(question)) {
                    answer.next();
                    found.append(answer.getString(1));
                }
            }
        }
        return found.toString();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
