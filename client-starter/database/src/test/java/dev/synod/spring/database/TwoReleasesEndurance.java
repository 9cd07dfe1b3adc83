package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.level;
import static dev.synod.spring.database.Databases.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.paxos.FeatureLevel;
import dev.synod.testreport.Await;
import dev.synod.testreport.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Rolling deployments from the release before and back, with real processes on one PostgreSQL, under load. Then the
 * level is raised. Run by {@code scripts/upgrade COMMIT}.
 */
@Timeout(900)
class TwoReleasesEndurance {

    private static final String RAISE = "synod.client.database.level=" + FeatureLevel.NEWEST;
    private static final List<String> LIBRARIES = List.of(
            "coordinator-service/api",
            "coordinator-service/engine",
            "client-starter/client",
            "client-starter/starter",
            "client-starter/embedded",
            "client-starter/database");

    private final String url = Databases.postgres();
    private final JdbcTemplate books = Depot.books(url);
    private final List<Instance> all = new ArrayList<>();
    private final Deque<Instance> running = new ArrayDeque<>();

    private enum Release {
        OLD,
        NEW
    }

    private record Instance(String name, Process process, Path log) {

        String ask(String command) throws IOException {
            int before = answers().size();
            process.outputWriter().append(command).append('\n').flush();
            Await.eventually("an answer in " + log, () -> answers().size() > before);
            return answers().getLast();
        }

        private List<String> answers() throws IOException {
            return said().lines().filter(line -> line.startsWith(Depot.ANSWER)).toList();
        }

        String said() throws IOException {
            return Files.readString(log);
        }

        /** SIGTERM, and its input stays open. */
        void stop() {
            process.toHandle().destroy();
            process.onExit().join();
        }
    }

    @AfterEach
    void kill() {
        all.forEach(instance -> instance.process().destroyForcibly().onExit().join());
    }

    @Test
    void thereAndBackAndThenTheLevelIsRaised() throws IOException {
        join(Release.OLD);
        join(Release.OLD);
        for (var release : List.of(Release.NEW, Release.NEW, Release.OLD, Release.OLD, Release.NEW)) {
            replaceOne(release);
            assertThat(level(url)).isEqualTo(FeatureLevel.NEWEST - 1);
        }
        assertThat(running.getLast().said()).containsOnlyOnce(RAISE);

        var raising = join(Release.NEW, RAISE);
        var last = running.getFirst().name();
        Await.eventually("it names the old one", () -> raising.said().contains("still serves " + last + "."));
        assertThat(level(url)).isEqualTo(FeatureLevel.NEWEST - 1);
        running.removeFirst().stop();
        Await.eventually("the level is raised", () -> level(url) == FeatureLevel.NEWEST);

        var late = start(Release.OLD);
        assertThat(late.ask("health")).contains("OUT_OF_SERVICE", "has feature level " + FeatureLevel.NEWEST);
        running.removeFirst().stop();
        awaitWork();
        assertThat(number(books, "select count(*) from done where instance = '" + late.name() + "'")).isZero();
        judge();
    }

    private Instance start(Release release, String... settings) throws IOException {
        var name = release + "-" + all.size();
        var log = Files.createDirectories(Path.of("target", "releases")).resolve(name + ".log");
        var arguments = new ArrayList<>(List.of(url, "synod.client.process=" + name));
        arguments.addAll(List.of("synod.client.listener.cursor=database", "spring.datasource.hikari.minimum-idle=1"));
        arguments.addAll(List.of(settings));
        var program = Jvm.with("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m")
                .running(Depot.class, arguments.toArray(String[]::new));
        if (release == Release.OLD) {
            program.command().set(program.command().indexOf("-cp") + 1, withOldLibraries());
        }
        all.add(new Instance(name, program.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log));
        return all.getLast();
    }

    private static String withOldLibraries() {
        var old = LIBRARIES.stream()
                .map(module -> Path.of(System.getProperty("upgrade.checkout"), module, "target", "classes"))
                .toList();
        assertThat(old).allMatch(Files::isDirectory);
        var others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> LIBRARIES.stream().noneMatch(module -> entry.contains(module + "/target/"))
                        || entry.matches(".*(test-classes/?|-tests\\.jar)"));
        return Stream.concat(old.stream().map(Path::toString), others).collect(Collectors.joining(File.pathSeparator));
    }

    private Instance join(Release release, String... settings) throws IOException {
        var instance = start(release, settings);
        instance.ask("load");
        running.add(instance);
        awaitWork();
        return instance;
    }

    private void replaceOne(Release release) throws IOException {
        join(release);
        running.removeFirst().stop();
        awaitWork();
    }

    private void awaitWork() {
        var counts = Stream.concat(
                        Stream.of("plain", "fenced", "standard", "led", "north", "south")
                                .map(job -> "select count(*) from done where job = '" + job + "'"),
                        Stream.of("select count(*) from heard"))
                .collect(Collectors.toMap(query -> query, query -> number(books, query)));
        counts.forEach((query, before) -> Await.eventually(query, () -> number(books, query) >= before + 4));
    }

    private List<Long> firings(String job) {
        return Depot.firings(books, job);
    }

    private void judge() throws IOException {
        long now = System.currentTimeMillis() / 1_000;
        for (var job : List.of("plain", "fenced")) {
            Await.eventually(job + " has caught up", () -> firings(job).getLast() >= now);
            var ran = firings(job);
            assertThat(ran).as(job).isEqualTo(LongStream.rangeClosed(ran.getFirst(), ran.getLast()).boxed().toList());
        }
        assertThat(firings("standard")).doesNotHaveDuplicates();
        long credits = number(books, "select cents from account");
        Await.eventually("all are heard", () -> number(books, "select max(balance) from heard") >= credits);
        for (var table : List.of("credit", "heard")) {
            assertThat(books.queryForList("select balance from " + table + " order by balance", Long.class))
                    .startsWith(LongStream.rangeClosed(1, credits).boxed().toArray(Long[]::new));
        }
        for (var instance : all) {
            assertThat(instance.said()).doesNotContain("applied the log differently", "has stopped reading the log");
        }
        System.out.printf(
                "%d processes: each of %d firings ran once; %d credits; %d rows%n",
                all.size(), firings("plain").size(), credits, number(books, "select max(n) from synod_log"));
    }
}
