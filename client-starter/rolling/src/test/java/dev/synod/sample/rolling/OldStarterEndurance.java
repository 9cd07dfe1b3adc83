package dev.synod.sample.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.sample.rolling.WebProcess.Program;
import dev.synod.testreport.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The sample of an earlier release, with that release's starter, works with this release's cluster: locks, fencing, a
 * leader, a job, events, and a listener with its cursor in the database. Run by {@code scripts/upgrade COMMIT}.
 */
class OldStarterEndurance {

    /** A raise of the feature level is in force only some thousand decrees later. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Duration TTL = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    @Test
    void worksWithANewClusterWhosePositionsBeginAtTheClock() throws IOException {
        long before = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        try (var shops = new Shops("old-starter-new-cluster", TTL, 1, Shops.SERVER, oldSample())) {
            assertThatItWorks(shops, () -> {});

            assertThat(new Books(shops.url()).reports()).allMatch(report -> report.term() > before);
        }
    }

    @Test
    void goesOnWhileItsClusterIsUpgraded() throws IOException {
        var oldServer = new Program(List.of(System.getProperty("upgrade.old")));
        try (var shops = new Shops("old-starter-upgrade", TTL, 1, oldServer, oldSample())) {
            var node = shops.coordinators().getFirst();
            assertThatItWorks(shops, () -> {
                node.leave();
                node.startAgain(Shops.SERVER);
                node.awaitReady();
                assertThat(node.post("/v1/cluster/upgrade", "{}")).isBetween(200, 202);
                Await.until("the newest level", PATIENCE, () -> hasNewestLevel(node));
            });
        }
    }

    private static boolean hasNewestLevel(WebProcess node) {
        var cluster = node.read("/v1/cluster");
        return cluster.read("$.level", Integer.class).equals(cluster.read("$.members[0].level", Integer.class));
    }

    /** Under load: first the change of the cluster, then an orderly restart of each instance. */
    private static void assertThatItWorks(Shops shops, Runnable change) {
        var books = new Books(shops.url());
        var node = shops.coordinators().getFirst();
        try (var load = new Load(shops.instances())) {
            awaitMoreOfEverything(books, load);
            change.run();
            assertThat(hasNewestLevel(node)).isTrue();
            for (var instance : shops.instances()) {
                awaitMoreOfEverything(books, load);
                instance.leave();
                instance.startAgain();
                instance.awaitReady();
            }
            awaitMoreOfEverything(books, load);
        }
        long published = node.read("/v1/topics?prefix=orders").read("$.topics[0].lastSequence", Long.class);
        Await.until("the listener has caught up", PATIENCE, () -> books.heard().size() >= published);

        assertThat(books.heard()).isEqualTo(LongStream.rangeClosed(1, published).boxed().toList());
        assertThat(books.reminders().values()).as("times that a firing was done").containsOnly(1);
        assertThat(books.reports()).extracting(Books.Reported::term).isSorted();
        assertThat(books.payouts()).isPositive();
        assertThat(books.overpaid()).isZero();
        System.out.printf(
                "%d events heard once, %d firings done once, %d payouts, last term %d%n",
                published, books.reminders().size(), books.payouts(), books.reports().getLast().term());
    }

    private static void awaitMoreOfEverything(Books books, Load load) {
        int firings = books.reminders().size();
        int reports = books.reports().size();
        int events = books.heard().size();
        int payouts = books.payouts();
        int answers = load.answered();
        Await.until("more of everything", PATIENCE, () -> books.reminders().size() > firings
                && books.reports().size() > reports
                && books.heard().size() > events
                && books.payouts() > payouts
                && load.answered() > answers);
    }

    /** The sample has no listener, so one is compiled into its package. */
    private Program oldSample() throws IOException {
        var jar = System.getProperty("upgrade.sample");
        var source = Files.copy(Path.of("src/test/resources/Hearing.java.txt"), directory.resolve("Hearing.java"));
        int failed = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", jar, "-d", directory.toString(), source.toString());
        assertThat(failed).isZero();
        return new Program(List.of(
                "-Dsynod.client.listener.cursor=database",
                "-Dsynod.client.cursor.initialize=always",
                "-cp",
                jar + File.pathSeparator + directory,
                "dev.synod.sample.SampleApplication"));
    }
}
