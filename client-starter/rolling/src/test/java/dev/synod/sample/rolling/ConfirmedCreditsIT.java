package dev.synod.sample.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.sample.rolling.WebProcess.Program;
import dev.synod.testreport.Await;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Twenty clients credit one account at three instances. One of them is stopped under the lock, beyond its TTL. */
@Tag("long")
@Tag("headline")
@Timeout(600)
class ConfirmedCreditsIT {

    private static final int CLIENTS = 20;
    private static final int MOST_REQUESTS = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicLong confirmed = new AtomicLong();
    private final AtomicBoolean isResumed = new AtomicBoolean();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @Test
    void theBalanceEqualsTheConfirmedCredits(@TempDir Path classes) throws IOException, SQLException {
        var application = compiled(classes);
        try (var threads = Executors.newCachedThreadPool();
                var shops = new Shops("credits", Duration.ofSeconds(10), 3, Shops.SERVER, application);
                var database = new Books(shops.url()).connect();
                var sql = database.createStatement()) {
            sql.execute("insert into account (id, balance) values (1, 0)");
            var instances = shops.instances();
            var clients = IntStream.range(0, CLIENTS)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> creditUntilOver(instances.get(i % 3)), threads))
                    .toList();
            awaitCredits();

            var stopped = instances.get(0);
            var late = CompletableFuture.supplyAsync(() -> stopUnderLock(stopped), threads);
            Await.until("the instance is stopped", PATIENCE, stopped::isStopped);
            awaitCredits(); // only when its session has expired
            isResumed.set(true);
            stopped.resume();
            assertThat(late.join()).as("the stopped holder's answer").isEqualTo(409);
            awaitCredits();
            isOver.set(true);
            clients.forEach(CompletableFuture::join);

            var balance = sql.executeQuery("select balance from account");
            assertThat(balance.next()).isTrue();
            assertThat(balance.getLong(1)).isEqualTo(confirmed.get());
            System.out.println(confirmed + " credits were confirmed");
        }
    }

    /** With the libraries of the sample, and none of its settings. */
    private static Program compiled(Path classes) throws IOException {
        var source = Files.copy(
                Path.of("src/test/resources/CreditApplication.java.txt"), classes.resolve("CreditApplication.java"));
        try (var libraries = Files.list(Path.of(System.getProperty("synod.sample.jar")).resolveSibling("lib"))) {
            var path = Stream.concat(Stream.of(classes), libraries)
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
            String[] options = {"-parameters", "-cp", path, "-d", classes.toString(), source.toString()};
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();
            return new Program(List.of("-cp", path, "credits.CreditApplication"));
        }
    }

    private void awaitCredits() {
        long before = confirmed.get();
        Await.until("100 more credits", PATIENCE, () -> confirmed.get() >= before + 100);
    }

    private void creditUntilOver(WebProcess instance) {
        for (int i = 0; i < MOST_REQUESTS && !isOver.get(); i++) {
            credit(instance, "");
        }
    }

    /** A request that does not get the lock in time is answered without a stop. */
    private int stopUnderLock(WebProcess instance) {
        int status = 0;
        for (int i = 0; i < CLIENTS && !isResumed.get(); i++) {
            status = credit(instance, "?stop=true");
        }
        return status;
    }

    /** Waits for the answer however long it takes: without one, nobody knows whether the credit counts. */
    private int credit(WebProcess instance, String query) {
        var request = HttpRequest.newBuilder(instance.address().resolve("/accounts/1/credits" + query))
                .POST(BodyPublishers.noBody());
        int status = http.sendAsync(request.build(), BodyHandlers.discarding()).join().statusCode();
        if (status == 200) {
            confirmed.incrementAndGet();
        }
        return status;
    }
}
