package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.BearerToken;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.ProblemType;
import dev.synod.client.Locks;
import dev.synod.client.SynodException;
import dev.synod.client.internal.SecretForms;
import dev.synod.client.rest.ClientCredentials;
import dev.synod.client.rest.RestSettings;
import dev.synod.client.rest.RestSynodClient;
import dev.synod.client.rest.ServerProcess;
import dev.synod.testreport.Packaged;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** An application that proves who it is, before a server that speaks TLS and lets nobody else in. */
@Timeout(180)
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class KnownApplicationIT {

    private static final String PASSWORD = "keystore/password+1";
    private static final String FIRST = "synod_First+Token/42==";
    private static final String SECOND = "synod_Second+Token/42==";

    @TempDir
    private Path directory;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    /** All that server, application and command line print meanwhile, at the finest level, has none of the secrets. */
    @Test
    void goesOnWhenItsTokenIsReplacedAndNobodyTellsASecret(CapturedOutput output) throws Exception {
        allow(FIRST);
        var token = Files.writeString(directory.resolve("token"), FIRST + "\n");
        try (var server = server();
                var application = application(server, token)) {
            var locks = application.getBean(Locks.class);
            locks.acquire("shop.a", Duration.ZERO).close();
            assertThatThrownBy(() -> locks.acquire("bank.a", Duration.ZERO))
                    .isInstanceOf(SynodException.Refused.class)
                    .hasMessageContaining("shop lacks the right locks:acquire:bank.a");

            var next = Files.writeString(directory.resolve("next"), SECOND + "\n");
            Files.move(next, token, StandardCopyOption.REPLACE_EXISTING);
            allow(SECOND);
            var stranger = bearing(FIRST, server, application.getBean(SslBundles.class));
            while (!isStranger(stranger)) {
                LockSupport.parkNanos(10_000_000);
            }

            locks.acquire("shop.b", Duration.ZERO).close();
            assertNoSecret(output + status(server, token));
        }
        assertNoSecret(output.toString());
        try (var files = Files.walk(directory)) {
            for (var log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
                assertThat(log).isNotEmptyFile();
                assertNoSecret(Files.readString(log));
            }
        }
    }

    private static void assertNoSecret(String printed) {
        assertThat(printed).isNotEmpty();
        for (var secret : List.of(FIRST, SECOND, PASSWORD)) {
            assertThat(new SecretForms(secret).in(printed)).isEmpty();
        }
    }

    /** What the command line prints; it does not trust the certificate. */
    private static String status(ServerProcess server, Path token) throws IOException, InterruptedException {
        var process = new ProcessBuilder(
                        Packaged.LAUNCHER, "status", "--url=" + server.address(), "--token-file=" + token)
                .redirectErrorStream(true)
                .start();
        var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return printed;
    }

    private static RestSynodClient bearing(String token, ServerProcess server, SslBundles bundles) {
        var context = Optional.of(bundles.getBundle("synod").createSslContext());
        var access = new ClientCredentials(() -> Optional.of(BearerToken.parse(token)), () -> context);
        return new RestSynodClient(RestSettings.of(List.of(server.address())).withAccess(access));
    }

    private static boolean isStranger(RestSynodClient client) {
        try {
            var request = new OpenSessionRequest(Optional.of("shop-x"), Optional.of("1s"), Optional.empty());
            client.open(request, UUID.randomUUID().toString());
            return false;
        } catch (SynodException.Refused refused) {
            return refused.type() == ProblemType.UNAUTHENTICATED;
        }
    }

    /** Writes the callers file, in which the application has these tokens. */
    private void allow(String... tokens) throws IOException, GeneralSecurityException {
        var text = new StringBuilder("callers:\n");
        for (var token : tokens) {
            var hash = MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
            text.append("  - name: shop\n    token: sha256:")
                    .append(HexFormat.of().formatHex(hash))
                    .append("\n    rights: [\"sessions:open:shop*\", \"locks:acquire:shop.*\"]\n");
        }
        var beside = Files.writeString(directory.resolve("callers.new"), text);
        Files.move(beside, directory.resolve("callers.yaml"), StandardCopyOption.REPLACE_EXISTING);
    }

    private ServerProcess server() throws IOException, InterruptedException {
        keytool("key.p12", "-genkeypair", "-alias", "server", "-keyalg", "EC", "-dname", "CN=server", "-ext",
                "san=dns:localhost");
        keytool("key.p12", "-exportcert", "-alias", "server", "-rfc", "-file", directory.resolve("ca.pem").toString());
        return ServerProcess.speakingTls(
                        directory,
                        List.of(
                                "--logging.level.dev.synod=trace",
                                "--synod.audit.file=" + directory.resolve("audit.log"),
                                "--synod.security.callers=" + directory.resolve("callers.yaml"),
                                "--spring.ssl.bundle.jks.api.keystore.location=" + directory.resolve("key.p12").toUri(),
                                "--spring.ssl.bundle.jks.api.keystore.password=" + PASSWORD,
                                "--server.ssl.bundle=api"))
                .awaitReady();
    }

    private ConfigurableApplicationContext application(ServerProcess server, Path token) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "logging.level.dev.synod=trace",
                        "logging.level.org.springframework.web=trace",
                        "synod.client.process=shop-0",
                        "synod.client.start=required",
                        "synod.client.endpoints=" + server.address(),
                        "synod.client.token-file=" + token,
                        "synod.client.ssl-bundle=synod",
                        "spring.ssl.bundle.pem.synod.truststore.certificate=" + directory.resolve("ca.pem").toUri())
                .run();
    }

    private void keytool(String store, String... arguments) throws IOException, InterruptedException {
        var line = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        line.addAll(List.of(arguments));
        line.addAll(List.of("-keystore", directory.resolve(store).toString(), "-storepass", PASSWORD));
        var tool = new ProcessBuilder(line).redirectErrorStream(true).start();
        var said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tool.waitFor()).as(said).isZero();
    }
}
