package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Packaged;
import dev.synod.testreport.Ports;
import io.netty.pkitesting.CertificateBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A start that cannot be: it ends at once, with an exit code of its own and one sentence. */
@Timeout(60)
@Tag("long")
class WrongConfigurationIT {

    private static final int WRONG_SETTING = 78;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --synod.node.id=2 | synod.node.id | synod.cluster.members
            --synod.node.id=4 --synod.cluster.members=1=a:1,2=b:2,3=c:3 | synod.node.id | synod.peer.advertised
            --synod.node.id=1 --synod.cluster.members=1=a:1,1=b:2,3=c:3 | synod.cluster.members | twice
            --synod.node.id=1 --synod.cluster.members=1=a:1,2=b | synod.cluster.members | Write members as
            --synod.node.id=1 --synod.cluster.members=1=a:1,2=b:2 | synod.cluster.members | name 1, 3 or 5
            --synod.consensus.heartbeat=1s | synod.consensus.heartbeat | Set the patience to several heartbeats
            --synod.consensus.hearbeat=10ms | synod.consensus.hearbeat | Did you mean
            --synod.consensus.patience=soon | synod.consensus.patience | write a duration
            --synod.journal.type=tape | synod.journal.type | Set it to file
            --synod.journal.type=jpa | synod.journal.url | Set it to the database
            --synod.node.role=observer | synod.cluster.members | it learns from
            --server.port=high | server.port | write a whole number
            --server.address=no.such.host.invalid | server.address | of this machine
            --server.address=0.0.0.0 | server.address | Set synod.security.callers
            --spring.config.location=no-such.yaml | no-such.yaml | Correct the path
            --spring.config.import=no-such/ | no-such/ | Correct the path
            """)
    void isToldInOneSentenceThatNamesTheSettingAndWhatToChange(String settings, String setting, String change)
            throws IOException {
        refuses(List.of(settings.split(" ")), setting, change);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a: 1%npassword: [secret | line 2
            a: "open%nb: 1%nc: 2    | lines 1 to 3
            a: 1%na: 2              | duplicate key a
            a: ä                    | UTF-8
            """)
    void ofAFileThatIsNoYamlIsToldInOneSentence(String content, String fault) throws IOException {
        var file = Files.writeString(directory.resolve("own.yaml"), content.formatted(), StandardCharsets.ISO_8859_1);

        refuses(List.of("--spring.config.import=" + file), "YAML", fault);
    }

    @Test
    void ofCallersThatAreNotThereIsToldInOneSentenceAlsoWithPeers() throws IOException {
        var port = "--synod.peer.port=" + Ports.free();

        refuses(List.of(port, "--synod.cluster.alone=true", "--synod.security.callers=no-such"), "no-such", "callers");
    }

    @Test
    void ofAnApiPortThatIsInUseIsToldInOneSentence() throws IOException {
        try (var taken = new ServerSocket(0, 1, LOOPBACK)) {
            var port = taken.getLocalPort();
            refuses(List.of("--server.port=" + port), "server.port is " + port, "free port");
        }
    }

    @Test
    void ofAPeerPortThatIsInUseIsToldInOneSentence() throws IOException {
        try (var taken = new ServerSocket(0, 1, LOOPBACK)) {
            var members = "1=127.0.0.1:" + taken.getLocalPort() + ",2=127.0.0.1:1,3=127.0.0.1:2";
            refuses(
                    List.of("--synod.node.id=1", "--synod.cluster.members=" + members),
                    "synod.peer.port=" + taken.getLocalPort(),
                    "another port");
        }
    }

    @Test
    void ofAnAddressThatIsNotThisMachinesIsToldInOneSentence() throws IOException {
        refuses(
                List.of("--server.address=192.0.2.1", "--management.server.port=0", "--synod.security.open=true"),
                "server.address",
                "this machine");
    }

    @Test
    void ofACertificateThatIsNotThereIsToldInOneSentence() throws IOException {
        var missing = directory.resolve("tls.crt").toString();
        for (var use : List.of("--server.ssl.bundle=own", "--synod.peer.ssl-bundle=own")) {
            refuses(
                    List.of(
                            use,
                            "--spring.ssl.bundle.pem.own.keystore.certificate=" + missing,
                            "--spring.ssl.bundle.pem.own.keystore.private-key=" + missing),
                    "spring.ssl.bundle.pem.own.keystore.certificate is " + missing,
                    "Correct the path");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"server.ssl", "management.server.ssl"})
    void ofCallersCertificatesWithoutAnAuthorityIsToldInOneSentence(String ssl) throws Exception {
        var own = new CertificateBuilder().subject("CN=node").setIsCertificateAuthority(true).buildSelfSigned();
        var certificate = Files.writeString(directory.resolve("tls.crt"), own.getCertificatePEM());
        var key = Files.writeString(directory.resolve("tls.key"), own.getPrivateKeyPEM());

        refuses(
                List.of(
                        "--management.server.port=0",
                        "--" + ssl + ".certificate=" + certificate,
                        "--" + ssl + ".certificate-private-key=" + key,
                        "--" + ssl + ".client-auth=want"),
                ssl + ".client-auth",
                ssl + ".trust-certificate");
    }

    @Test
    void ofADirectoryThatCannotBeWrittenIsToldInOneSentence() throws IOException {
        var file = Files.createFile(directory.resolve("file"));

        refuses(List.of("--synod.node.data-dir=" + file), "synod.node.data-dir", "Set it");
        refuses(List.of("--synod.node.data-dir=" + file.resolve("below")), "synod.node.data-dir", "directory");
    }

    @Test
    void ofADirectoryOfSomethingElseIsToldInOneSentence() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("synod-data")).resolve("photo.jpg"));

        var foreign = "--synod.node.data-dir=" + directory.resolve("synod-data");
        refuses(List.of(foreign), "synod.node.data-dir", "photo.jpg");
    }

    /** Runs with free ports and a fresh directory, unless {@code settings} say otherwise: the first one counts. */
    private void refuses(List<String> settings, String setting, String change) throws IOException {
        var complete = new ArrayList<>(settings);
        addUnlessSet(complete, "--server.port=" + Ports.free());
        addUnlessSet(complete, "--synod.node.data-dir=" + directory.resolve("data"));
        var process = new ProcessBuilder(Packaged.command(Packaged.APPLICATION, List.of(), complete)).start();
        try (var out = process.getInputStream();
                var err = process.getErrorStream()) {
            var told = new String(err.readAllBytes(), StandardCharsets.UTF_8);
            var logged = new String(out.readAllBytes(), StandardCharsets.UTF_8);

            assertThat(told.lines()).as(told).singleElement().asString().startsWith("synod: ")
                    .contains(setting, change);
            assertThat(logged).as("standard output").doesNotContain("ERROR", "Exception", "memory leak");
            assertThat(process.onExit().join().exitValue()).isEqualTo(WRONG_SETTING);
        } finally {
            process.destroyForcibly();
        }
    }

    private static void addUnlessSet(List<String> settings, String setting) {
        var name = setting.substring(0, setting.indexOf('=') + 1);
        if (settings.stream().noneMatch(written -> written.startsWith(name))) {
            settings.add(setting);
        }
    }
}
