package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.util.TestSocketUtils;
import org.springframework.util.FileSystemUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.function.ThrowingSupplier;

/**
 * A real MariaDB, one for all tests of a JVM, and ended with it. As an extension, it skips tests if none is installed.
 * With {@code -Dmysql.url=jdbc:mariadb://...}, the tests use that database instead, and drop tables in it.
 */
public final class MariaDb implements ExecutionCondition {

    private static final Optional<String> GIVEN_URL = Optional.ofNullable(System.getProperty("mysql.url"));

    private static final Optional<Path> PROGRAM = Stream.concat(
                    Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)),
                    Stream.of("/usr/sbin"))
            .map(folder -> new File(folder, "mariadbd"))
            .filter(File::canExecute)
            .map(File::toPath)
            .findFirst();

    private static final SingletonSupplier<String> URL =
            SingletonSupplier.of(() -> GIVEN_URL.orElseGet(ThrowingSupplier.of(MariaDb::start)));

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return GIVEN_URL.isPresent() || PROGRAM.isPresent()
                ? ConditionEvaluationResult.enabled("There is a database.")
                : ConditionEvaluationResult.disabled("There is no mariadbd. Install mariadb-server-core.");
    }

    private static String start() throws IOException {
        var folder = Files.createTempDirectory("mariadb");
        var log = folder.resolve("log").toFile();
        int port = TestSocketUtils.findAvailableTcpPort();
        var server = server(folder, port).redirectOutput(log).start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.destroyForcibly().onExit().join();
            FileSystemUtils.deleteRecursively(folder.toFile());
        }));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(log).content().contains("ready for connections"));
        return "jdbc:mariadb://127.0.0.1:" + port + "/shop?createDatabaseIfNotExist=true";
    }

    /** The command that starts a server. */
    public static ProcessBuilder server(Path folder, int port) {
        return new ProcessBuilder(
                        PROGRAM.orElseThrow().toString(),
                        "--no-defaults",
                        "--user=" + System.getProperty("user.name"),
                        "--datadir=" + folder,
                        "--secure-file-priv=" + folder,
                        "--socket=" + folder.resolve("socket"),
                        "--bind-address=127.0.0.1",
                        "--port=" + port,
                        "--skip-grant-tables",
                        "--loose-innodb-snapshot-isolation=OFF") // as in MySQL
                .redirectErrorStream(true);
    }

    public static String url() {
        return URL.obtain();
    }

    public static DataSource shared() {
        return new DriverManagerDataSource(url());
    }
}
