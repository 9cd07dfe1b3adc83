package dev.synod.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.synod.testreport.Jvm;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Names that mean another address than a moment ago. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere 127.0.0.2 is no address of this machine")
@Tag("long")
final class NameCacheTest {

    /** With Java's own settings it is 30 seconds. */
    private static final long SOON = 15_000;

    @Test
    void aPeerThatMovesIsFoundByItsNameWithinSeconds(@TempDir Path directory) throws Exception {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(InetAddressResolverProvider.class.getName()), MovingHost.class.getName());
        Path said = directory.resolve("said");

        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path") + File.pathSeparator + directory,
                        MovedProcess.class.getName(),
                        Boolean.toString(!Boolean.getBoolean("standardNameCache")))
                .redirectOutput(said.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroyForcibly();
        }

        List<Long> found = Files.readAllLines(said).stream()
                .filter(line -> line.startsWith(MovedProcess.FOUND))
                .map(line -> Long.parseLong(line.substring(MovedProcess.FOUND.length())))
                .toList();
        System.out.printf("found at its new address after %s ms%n", found);
        assertThat(found).hasSize(1).allMatch(millis -> millis < SOON);
    }

    /** Java waits for ever if its file of hosts is a pipe to which nobody writes. */
    @Test
    void aNameServiceThatDoesNotAnswerIsLogged(@TempDir Path directory) throws Exception {
        Path hosts = directory.resolve("hosts");
        assertThat(new ProcessBuilder("mkfifo", hosts.toString()).start().waitFor()).isZero();
        Path said = directory.resolve("said");

        Process process = Jvm.with("-Xmx64m", "-Djdk.net.hosts.file=" + hosts)
                .running(PeerProcess.class, "127.0.0.1:0", "synod-0:7172")
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            await().atMost(Duration.ofSeconds(40)).untilAsserted(() -> assertThat(said)
                    .content()
                    .contains("node=2 peer=1 at=synod-0:7172 has a host name that does not resolve")
                    .contains("the name service does not answer"));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aClientTriesEachAddressAndRemembersThemIfTheNameIsGone(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 synod\n127.0.0.1 synod\n");
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        Process process = Jvm.with("-Xmx64m", "-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0")
                .running(ReconnectingProcess.class, "http://synod:" + server.getAddress().getPort())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(process.inputReader().lines()).endsWith("404", "404");
        } finally {
            process.destroyForcibly();
            server.stop(0);
        }
    }
}
