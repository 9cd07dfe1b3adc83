package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Reports;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.testreport.Await;
import dev.synod.testreport.Packaged;
import dev.synod.testreport.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** Two instances go on working while the commands of the manual move them from their database to three nodes. */
@Tag("long")
@Tag("headline")
@Timeout(600)
class MoveToClusterIT {

    private final String url = Databases.postgres();
    private final JdbcTemplate books = Branch.books(url);
    private final List<Integer> ports = List.of(Ports.free(), Ports.free(), Ports.free());
    private final String members = IntStream.rangeClosed(1, 3)
            .mapToObj(node -> node + "=127.0.0.1:" + Ports.free())
            .collect(Collectors.joining(","));
    private final List<Process> nodes = new ArrayList<>();
    private volatile boolean isBusy = true;

    @TempDir
    private Path directory;

    @AfterEach
    void stopNodes() {
        isBusy = false;
        nodes.forEach(node -> node.destroyForcibly().onExit().join());
    }

    @Test
    void tokensGrowAndNoUpdateFiringOrEventIsLostOrRepeated() throws Exception {
        try (var one = start();
                var other = start()) {
            var tellers = Stream.of(one, one, other, other)
                    .map(branch -> Thread.ofPlatform().daemon().start(() -> credit(branch.bean(Teller.class))))
                    .toList();
            awaitWork();

            synod("snapshot", "--database", url, "--seal", "last.snapshot");
            long lastRow = number(books, "select max(n) from synod_log");
            for (int node = 1; node <= 3; node++) {
                restoreAndStart(node);
            }
            awaitWork();
            isBusy = false;
            for (var teller : tellers) {
                teller.join();
            }

            assertThat(other.bean(Teller.class).credit().balance()).isGreaterThan(40);
            long all = one.bean(Teller.class).credit().balance();
            Await.eventually("all are heard", () -> number(books, "select count(*) from heard") >= all);
            var each = LongStream.rangeClosed(1, all).boxed().toList();
            assertThat(column("select balance from credit order by balance")).isEqualTo(each);
            assertThat(column("select token from credit order by balance")).isSorted().doesNotHaveDuplicates();
            assertThat(column("select balance from heard order by balance")).isEqualTo(each);
            assertThat(column("select firing from report")).doesNotHaveDuplicates();
            assertThat(number(books, "select max(n) from synod_log")).isEqualTo(lastRow);
        }
    }

    private Branch start() {
        return Branch.start(
                url,
                List.of(Teller.class, Reports.class, Audit.class),
                "synod.client.mode=database",
                "synod.client.ttl=4s",
                "synod.client.listener.cursor=database",
                "synod.client.endpoints="
                        + ports.stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(",")));
    }

    private void credit(Teller teller) {
        while (isBusy) {
            try {
                teller.credit();
            } catch (RuntimeException failed) {
                System.out.println("no credit: " + failed);
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    private void awaitWork() {
        long credits = number(books, "select cents from account");
        long reports = number(books, "select count(*) from report");
        Await.eventually("work goes on", () -> number(books, "select cents from account") > credits + 20
                && number(books, "select count(*) from report") > reports + 2);
    }

    private List<Long> column(String query) {
        return books.query(query, (row, number) -> row.getLong(1));
    }

    private void restoreAndStart(int node) throws IOException, InterruptedException {
        var data = "node" + node;
        synod("restore", "last.snapshot", "--data-dir", data, "--cluster-id", "shop", "--node-id", "" + node,
                "--members", members);
        nodes.add(command(
                        "server",
                        "--synod.cluster.id=shop",
                        "--synod.node.id=" + node,
                        "--synod.node.data-dir=" + data,
                        "--synod.cluster.members=" + members,
                        "--server.port=" + ports.get(node - 1))
                .redirectOutput(Path.of("target", "move-" + data + ".log").toFile())
                .start());
    }

    private void synod(String... arguments) throws IOException, InterruptedException {
        var process = command(arguments).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private ProcessBuilder command(String... arguments) {
        var line = Stream.concat(Stream.of(Packaged.LAUNCHER), Stream.of(arguments)).toList();
        return new ProcessBuilder(line).directory(directory.toFile()).redirectErrorStream(true);
    }
}
