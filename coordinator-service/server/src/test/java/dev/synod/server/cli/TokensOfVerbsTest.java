package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.SynodServer;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.testreport.Jvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Does a verb show the token that it was given, and print no word of it? */
@Timeout(60)
class TokensOfVerbsTest {

    private static final String TOKEN = "synod_RecognisableToken42";
    private static final String REFUSED = answer("401 Unauthorized", "{\"type\":\"urn:synod:error:unauthenticated\"}");

    private final BlockingQueue<String> shown = new LinkedBlockingQueue<>();
    private final ServerSocket listening;
    private volatile String answer = REFUSED;
    private volatile FileChange beforeAnswer = () -> {};

    @TempDir
    private Path directory;

    TokensOfVerbsTest() throws IOException {
        listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private interface FileChange {
        void run() throws IOException;
    }

    private record Said(int exitCode, String text) {}

    private static String answer(String status, String body) {
        return "HTTP/1.1 " + status + "\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n" + body;
    }

    @BeforeEach
    void serve() {
        Thread.ofVirtual().start(() -> {
            while (!listening.isClosed()) {
                try (var connection = listening.accept()) {
                    var read = new StringBuilder();
                    while (read.indexOf("\r\n\r\n") < 0) {
                        read.append((char) connection.getInputStream().read());
                    }
                    read.toString().lines().filter(line -> line.startsWith("Authorization: ")).forEach(shown::add);
                    beforeAnswer.run();
                    connection.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                } catch (IOException gone) {
                    // The next one comes, or the test is over.
                }
            }
        });
    }

    @AfterEach
    void end() throws IOException {
        listening.close();
    }

    private String url() {
        return "--url=http://127.0.0.1:" + listening.getLocalPort();
    }

    private static Said run(String... arguments) {
        var said = new StringWriter();
        var line = FakeTools.line("").setOut(new PrintWriter(said)).setErr(new PrintWriter(said));
        return new Said(line.execute(arguments), said.toString());
    }

    @ParameterizedTest
    @CsvSource({"'\n', UTF-8", "'\r\n', UTF-8", "'\r\n', UTF-16LE", "'', UTF-16BE"})
    void aFileIsReadWhateverEditorWroteIt(String end, String encoding) throws IOException {
        var file = directory.resolve("token");
        Files.write(file, ("\uFEFF" + TOKEN + end).getBytes(Charset.forName(encoding)));

        var said = run("status", url(), "--token-file=" + file);

        assertThat(shown).containsExactly("Authorization: Bearer " + TOKEN);
        assertThat(said.text()).contains("401 unauthenticated").doesNotContain(TOKEN);
    }

    /** The second request follows a wait that was refused. A file is empty for a moment while it is written. */
    @ParameterizedTest
    @CsvSource({"synod_new, synod_new", "'', " + TOKEN})
    void aRunningVerbSendsTheLastValidTokenOfItsFile(String written, String sent) throws IOException {
        var file = Files.writeString(directory.resolve("token"), TOKEN);
        beforeAnswer = () -> Files.writeString(file, written);

        var said = run("events", "orders", "--follow", "--after=3", url(), "--token-file=" + file);

        assertThat(shown).containsExactly("Authorization: Bearer " + TOKEN, "Authorization: Bearer " + sent);
        assertThat(said.exitCode()).isEqualTo(77);
    }

    /** As with a pipe. The verb makes its change with one request, and shows the members with another. */
    @Test
    void aVerbDoesNotFailAfterItsChangeIfItsFileIsEmptyByThen() throws IOException {
        var file = Files.writeString(directory.resolve("token"), TOKEN);
        beforeAnswer = () -> Files.writeString(file, "");
        answer = answer("200 OK\r\nSynod-Position: 7", "{}");

        var said = run("members", "remove", "3", url(), "--token-file=" + file);

        assertThat(said.exitCode()).as(said.text()).isZero();
        assertThat(shown).hasSizeGreaterThan(1).containsOnly("Authorization: Bearer " + TOKEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TOKEN + "\n" + TOKEN, TOKEN + " x", TOKEN + "\u0000", TOKEN + "\u00E9"})
    void whatIsNoTokenIsRefusedWithoutAWordOfIt(String content) throws IOException {
        var file = Files.writeString(directory.resolve("token"), content);

        var said = run("status", url(), "--token-file=" + file);

        assertThat(said.exitCode()).as(said.text()).isEqualTo(2);
        assertThat(said.text()).contains("--token-file").contains("`synod token`").doesNotContain(TOKEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--token=" + TOKEN,
                "--tokenfile=" + TOKEN,
                "--token-file=" + TOKEN,
                "--token-file=" + TOKEN + "\0",
                "--url=http://me:" + TOKEN + "@localhost:1",
                "--url=http://h/ ?token=" + TOKEN
            })
    void aTokenInAnotherPlaceIsNotRepeated(String option) {
        var said = run("status", option);

        assertThat(said.exitCode()).as(said.text()).isEqualTo(2);
        assertThat(said.text()).contains(option.substring(0, option.indexOf('='))).doesNotContain(TOKEN);
    }

    /** Proxies and wrong ports do send back what they were sent. */
    @ParameterizedTest
    @ValueSource(strings = {"Bearer " + TOKEN, "HTTP/1.1 200 OK\r\nBearer " + TOKEN + ":", "PROBLEM", "PAGE"})
    void whatAnswersInPlaceOfAnInstanceIsNotRepeated(String kind) throws IOException {
        answer = switch (kind) {
            case "PROBLEM" -> answer("403 Forbidden", "{\"title\":\"" + TOKEN + "\",\"detail\":\"" + TOKEN + "\"}");
            case "PAGE" -> answer("407 Proxy Authentication Required", TOKEN);
            default -> kind + "\r\n\r\n";
        };

        var said = run("status", url(), "--token-file=" + Files.writeString(directory.resolve("token"), TOKEN));

        assertThat(said.exitCode()).as(said.text()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(said.text()).contains("127.0.0.1").doesNotContain(TOKEN);
    }

    @Test
    void aTokenInTheEnvironmentIsReadAlike() throws Exception {
        var trimmed = runWith("\uFEFF" + TOKEN + "\r\n");
        assertThat(trimmed.text()).contains("401 unauthenticated").doesNotContain(TOKEN);
        assertThat(shown).containsExactly("Authorization: Bearer " + TOKEN);

        var refused = runWith(TOKEN + "\n" + TOKEN);
        assertThat(refused.exitCode()).as(refused.text()).isEqualTo(2);
        assertThat(refused.text()).contains("SYNOD_TOKEN").doesNotContain(TOKEN);
    }

    /** In a process of its own, which has this token in its environment. */
    private Said runWith(String token) throws IOException, InterruptedException {
        var process = Jvm.with().running(SynodServer.class, "status", url());
        process.environment().put("SYNOD_TOKEN", token);
        var running = process.redirectErrorStream(true).start();
        var text = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Said(running.waitFor(), text);
    }
}
