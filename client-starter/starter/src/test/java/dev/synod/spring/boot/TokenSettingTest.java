package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpServer;
import dev.synod.client.SynodClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Is a token read as it was meant, and one that is none refused without a word of it? */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(60)
class TokenSettingTest {

    private static final String MARK = "\uFEFF";

    /** What the first request of each path has shown. */
    private final Map<String, String> shown = new ConcurrentHashMap<>();

    private int calls;
    private final HttpServer server;

    @TempDir
    private Path directory;

    TokenSettingTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({SynodAutoConfiguration.class, AopAutoConfiguration.class})
    static class Application {}

    @BeforeEach
    void serve() {
        server.createContext("/", exchange -> {
            var token = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
            shown.putIfAbsent(exchange.getRequestURI().getPath(), token);
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void end() {
        server.stop(0);
    }

    private ConfigurableApplicationContext start(String setting, String value) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(Map.of(
                        setting, value,
                        "synod.client.start", "lazy",
                        "synod.client.endpoints", "http://127.0.0.1:" + server.getAddress().getPort()))
                .run();
    }

    /** What a request of this application shows; "null" if none came through. */
    private String shownBy(ConfigurableApplicationContext application) {
        var session = "p@" + ++calls; // a request of an earlier call may be repeated still
        assertThat(catchThrowable(() -> application.getBean(SynodClient.class).keepAlive(session))).isNotNull();
        return String.valueOf(shown.get("/v1/sessions/" + session + "/keep-alive"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "secret\n", "secret\r\n", " secret\t", MARK + "secret\n"})
    void whatStandsAroundATokenIsNoPartOfIt(String written) throws Exception {
        try (var application = start("synod.client.token", written)) {
            assertThat(shownBy(application)).isEqualTo("Bearer secret");
        }
        var file = Files.writeString(directory.resolve("token"), written);
        try (var application = start("synod.client.token-file", file.toString())) {
            assertThat(shownBy(application)).isEqualTo("Bearer secret");
        }
    }

    /** As Windows PowerShell writes it. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void aFileInUtf16IsRead(String encoding) throws Exception {
        var file = Files.write(directory.resolve("token"), (MARK + "secret\r\n").getBytes(Charset.forName(encoding)));

        try (var application = start("synod.client.token-file", file.toString())) {
            assertThat(shownBy(application)).isEqualTo("Bearer secret");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", " \n", "secret\nsecret", "secret secret", "secret\u0000", "secr\u00E9t-secret", "{secret}"
    })
    void whatIsNoTokenIsRefusedWithoutAWordOfIt(String written, CapturedOutput output) throws IOException {
        var file = Files.writeString(directory.resolve("token"), written);
        var settings = Map.of("synod.client.token", written, "synod.client.token-file", file.toString());
        for (var setting : settings.entrySet()) {
            var said = new StringWriter();

            catchThrowable(() -> start(setting.getKey(), setting.getValue()).close())
                    .printStackTrace(new PrintWriter(said));

            assertThat(said.toString()).contains(setting.getKey() + " ").doesNotContain("secret");
        }
        assertThat(output).contains("APPLICATION FAILED TO START").contains("Action:").doesNotContain("secret");
    }

    /** Somebody who mixes up two settings. */
    @ParameterizedTest
    @CsvSource({
        "synod.client.token-file, synod_secret, names a file that does not exist",
        "synod.client.endpoints, http://shop:secret@localhost:7171, contains a user name",
        "synod.client.endpoints, http://shop:secret@my_host:7171, contains a user name",
        "synod.client.endpoints, http://shop:se%cret secret@localhost:7171, contains a user name",
        "synod.client.endpoints, http://shop:secret#secret@localhost:7171, contains a user name",
        "synod.client.endpoints, http://shop:secret/secret@localhost:7171, contains a user name",
        "synod.client.endpoints, http://localhost:7171?token=secret, contains a user name",
        "synod.client.endpoints, synod_secret, contains a text that is not the address",
        "synod.client.endpoints, http://secret secret:7171, contains a text that is not the address"
    })
    void aSecretInAnotherSettingIsNotToldEither(String setting, String value, String sentence, CapturedOutput output) {
        var settings = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(setting + "=" + value);

        assertThat(catchThrowable(settings::run)).rootCause().hasMessageContaining(setting + " " + sentence);

        assertThat(output).contains(setting + " " + sentence).doesNotContain("secret");
    }

    @Test
    void aFileThatTurnsBadLeavesTheTokenAndIsToldOfOnce(CapturedOutput output) throws Exception {
        var file = Files.writeString(directory.resolve("token"), "first");
        try (var application = start("synod.client.token-file", file.toString())) {
            for (var bad : new String[] {"", "sec\nond", "second\uFFFF"}) {
                Files.write(file, bad.getBytes(StandardCharsets.UTF_8));
                assertThat(shownBy(application)).isEqualTo("Bearer first");
            }
            Files.delete(file);
            assertThat(shownBy(application)).isEqualTo("Bearer first");
            assertThat(output.getAll().lines().filter(line -> line.contains(file.toString())))
                    .singleElement()
                    .asString()
                    .contains("WARN", "using the last token");
            assertThat(output).doesNotContain("second");

            Files.writeString(file, MARK + "second\n");
            assertThat(shownBy(application)).isEqualTo("Bearer second");
        }
    }
}
