package dev.synod.spring.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.spring.CausalEvent;
import dev.synod.spring.Fenced;
import dev.synod.spring.Jobs;
import dev.synod.spring.LeaderOnly;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.Partitioned;
import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Credited;
import dev.synod.spring.database.Branch.Teller;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** An application with each kind of scheduled work. It uses only what release 0.2.0 has, and runs with that too. */
class Depot {

    static final String ANSWER = "DEPOT ";

    private static final String EACH_SECOND = "* * * * * *";

    private final JdbcTemplate jdbc;
    private final String name;

    Depot(JdbcTemplate jdbc, @Value("${synod.client.process}") String name) {
        this.jdbc = jdbc;
        this.name = name;
    }

    static JdbcTemplate books(String url) {
        var jdbc = Branch.books(url);
        jdbc.execute("create table done (job text not null, firing bigint not null, instance text not null)");
        return jdbc;
    }

    static List<Long> firings(JdbcTemplate books, String job) {
        return books.query("select firing from done where job = ? order by firing", (row, n) -> row.getLong(1), job);
    }

    static boolean hasNoGap(JdbcTemplate books, String job) {
        var ran = firings(books, job);
        return ran.stream().distinct().count() == ran.getLast() - ran.getFirst() + 1;
    }

    private void note(String job, long firing) {
        jdbc.update("insert into done values (?, ?, ?)", job, firing, name);
    }

    private static long firing() {
        return CurrentLease.run().firing().getEpochSecond();
    }

    /** No row in {@code synod_firing} hides a second run of it. */
    @Scheduled(cron = EACH_SECOND, zone = "UTC")
    @OncePerCluster(value = "plain", catchUp = "${depot.catch-up:10m}")
    public void plain() {
        note("plain", firing());
    }

    @Scheduled(fixedRate = 1_000)
    @OncePerCluster(value = "fenced", catchUp = "${depot.catch-up:10m}")
    @Transactional
    @Fenced
    public void fenced() {
        note("fenced", firing());
    }

    @Scheduled(cron = EACH_SECOND, zone = "UTC")
    @OncePerCluster("standard")
    public void standard() {
        note("standard", firing());
    }

    @Scheduled(cron = EACH_SECOND, zone = "UTC")
    @LeaderOnly("depot")
    public void led() {
        note("led", System.currentTimeMillis() / 1_000);
    }

    @Scheduled(cron = EACH_SECOND, zone = "UTC")
    @Partitioned(name = "tenants", keys = {"north", "south"})
    @Transactional
    @Fenced
    public void ofTenant() {
        note(CurrentLease.partition().key(), CurrentLease.fencingToken());
    }

    /** Its first attempt fails. */
    @Scheduled(cron = "0 0 0 1 1 *", zone = "UTC")
    @OncePerCluster(value = "settlement", retries = 3, retryPause = "1h")
    public void settle() {
        if (CurrentLease.run().attempt() == 1) {
            throw new IllegalStateException("the bank is closed");
        }
        note("settlement", firing());
    }

    @Transactional
    @CausalEvent(topic = "credits", type = "credited")
    public Credited announce(long balance) {
        return new Credited(balance);
    }

    static class Snapshots {

        @Bean
        ReplicaSettings snapshots() {
            return ReplicaSettings.STANDARD.withSnapshots(100, Duration.ofMinutes(1));
        }
    }

    /** Takes the URL of the database, and then settings. Answers each line of its input with {@link #ANSWER}. */
    public static void main(String[] arguments) throws IOException {
        var settings = Arrays.copyOfRange(arguments, 1, arguments.length);
        List<Class<?>> parts = new ArrayList<>(List.of(Depot.class, Snapshots.class, Teller.class));
        if (List.of(settings).contains("synod.client.listener.cursor=database")) {
            parts.add(Audit.class);
        }
        var branch = Branch.start(arguments[0], parts, settings);
        var commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = commands.readLine(); line != null; line = commands.readLine()) {
            try {
                System.out.println(ANSWER + answer(line, branch));
            } catch (RuntimeException failed) {
                System.out.println(ANSWER + failed);
            }
        }
        Runtime.getRuntime().halt(0); // the test has gone
    }

    private static String answer(String command, Branch branch) {
        switch (command) {
            case "load" -> Thread.ofPlatform().daemon().start(() -> BranchProcess.credit(branch.bean(Teller.class)));
            case "settle" -> branch.bean(Jobs.class).runNow("settlement");
            case "health" -> {
                return String.valueOf(branch.context().getBean("synodHealthIndicator", HealthIndicator.class).health());
            }
            default -> branch.bean(Depot.class).announce(Long.parseLong(command));
        }
        return "done";
    }
}
