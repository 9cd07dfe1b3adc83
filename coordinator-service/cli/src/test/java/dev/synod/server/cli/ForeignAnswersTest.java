package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a verb believe only Synod, and no proxy that answers in its place? */
@Timeout(60)
class ForeignAnswersTest {

    /** The server puts in the name of the hold. */
    private static final String SESSION = FakeLeases.session("{\"lock\":\"ledger\",\"hold\":\"HOLD\"}");

    private final HttpServer server;
    private final ConcurrentHashMap<String, Answer> answers = new ConcurrentHashMap<>();
    private final AtomicInteger renewals = new AtomicInteger();
    private volatile String hold = "";
    private volatile Answer other = new Answer(200, "<html>Welcome</html>", false);

    @TempDir
    private Path directory;

    ForeignAnswersTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    private record Answer(int status, String body, boolean isSynods) {

        void send(HttpExchange exchange) throws IOException {
            if (isSynods) {
                exchange.getResponseHeaders().set("Synod-Position", "7");
            }
            var bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        }
    }

    private record Said(int exitCode, String text) {}

    @BeforeEach
    void serve() {
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            var isRenewal = exchange.getRequestURI().getPath().endsWith("/keep-alive");
            var request = isRenewal ? "renewal " + renewals.incrementAndGet() : exchange.getRequestMethod();
            if (request.equals("PUT")) {
                hold = exchange.getRequestURI().getPath().replaceAll(".*/", "");
            }
            var answer = answers.getOrDefault(request, other);
            new Answer(answer.status(), answer.body().replace("HOLD", hold), answer.isSynods()).send(exchange);
        });
        server.start();
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    private Said run(String line) {
        var said = new StringWriter();
        var verbs = FakeTools.line("").setOut(new PrintWriter(said)).setErr(new PrintWriter(said));
        var arguments = Arrays.stream(line.split(" "))
                .map(word -> word.equals("URL") ? "--url=http://127.0.0.1:" + server.getAddress().getPort() : word)
                .toArray(String[]::new);
        return new Said(verbs.execute(arguments), said.toString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lock ledger URL -- touch FILE",
                "publish URL orders order.placed",
                "pause URL report --reason=test",
                "resume URL report",
                "jobs URL",
                "members URL",
                "members remove URL 2",
                "transfer URL --to=2",
                "upgrade URL --finish",
                "snapshot URL FILE",
                "status URL",
                "locks URL",
                "locks URL ledger",
                "locks break URL ledger --reason=test",
                "sessions URL",
                "elections URL",
                "elections transfer URL reports one --reason=test",
                "topics URL",
                "why URL lock ledger",
                "lead URL reports -- touch FILE",
                "bench URL"
            })
    void noVerbTakesAProxysAnswerForSynods(String line) {
        var file = directory.resolve("file");
        for (var answer : new Answer[] {other, new Answer(204, "", false), new Answer(404, "Not found", false)}) {
            other = answer;

            var said = run(line.replace("FILE", file.toString()));

            assertThat(said.exitCode()).as(said.text()).isEqualTo(ExitCode.UNREACHABLE);
            assertThat(said.text()).contains("answered " + answer.status() + ", but not as Synod does");
            assertThat(Files.exists(file)).isFalse();
        }
    }

    @Test
    void suggestsHttpsIfThePortMayHaveTls() {
        other = new Answer(400, "This combination of host and port requires TLS.", false);

        assertThat(run("status URL").text()).contains("use https://");
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void onlySynodConfirmsARelease(boolean isSynods, boolean isWarned) {
        answers.put("POST", new Answer(201, SESSION, true));
        answers.put("PUT", new Answer(200, FakeLeases.HELD, true));
        answers.put("renewal 1", new Answer(200, SESSION, true));
        answers.put("DELETE", new Answer(204, "", isSynods));

        var said = run("lock ledger URL -- true");

        assertThat(said.exitCode()).as(said.text()).isZero();
        assertThat(said.text().contains("the release was not confirmed")).isEqualTo(isWarned);
    }

    /** Neither a proxy's 404 ends it, nor does a proxy's 200 prolong it. */
    @Test
    void onlySynodRenewsOrEndsALock() {
        answers.put("POST", new Answer(201, SESSION, true));
        answers.put("PUT", new Answer(200, FakeLeases.HELD, true));
        answers.put("renewal 1", new Answer(200, SESSION, true));
        answers.put("renewal 2", new Answer(404, "Not found", false));
        answers.put("renewal 3", new Answer(200, SESSION, true));

        var said = run("lock ledger URL --ttl=3s -- sleep 30");

        assertThat(said.exitCode()).as(said.text()).isEqualTo(ExitCode.LOCK_LOST);
        assertThat(said.text()).contains("no renewal was answered in time");
        assertThat(renewals).hasValueGreaterThan(3);
    }
}
