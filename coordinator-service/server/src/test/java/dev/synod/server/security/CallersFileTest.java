package dev.synod.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the callers file may say, and what becomes of a change. */
@Timeout(30)
class CallersFileTest {

    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

    @TempDir
    private Path directory;

    private final List<CallersFile> opened = new ArrayList<>();

    private CallersFile open(Path path) {
        opened.add(CallersFile.open(path));
        return opened.getLast();
    }

    @AfterEach
    void close() {
        opened.forEach(CallersFile::close);
    }

    private static String entry(String name, String secret) {
        return new NewCaller(name, List.of("locks:*:" + name + ".*"), Optional.empty()).entry(secret);
    }

    private Path write(String name, String... entries) throws IOException {
        return Files.writeString(directory.resolve(name), "callers:\n" + String.join("", entries));
    }

    private static CallerLookup recognized(CallersFile file, String secret) {
        return file.callers().authenticate(List.of(new Credential.Bearing(TokenHash.shown(secret))), NOW);
    }

    private static void await(CallersFile file, String secret, Class<? extends CallerLookup> expected) {
        while (!expected.isInstance(recognized(file, secret))) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Test
    void aChangedFileCountsAndABrokenOneDoesNot() throws IOException {
        var path = write("callers.yaml", entry("a", "one"));
        var file = open(path);
        assertThat(recognized(file, "one")).isInstanceOf(CallerLookup.Known.class);
        assertThat(recognized(file, "two")).isInstanceOf(CallerLookup.Unknown.class);

        write("callers.yaml", entry("a", "two"));
        await(file, "two", CallerLookup.Known.class);
        assertThat(recognized(file, "one")).as("was taken out").isInstanceOf(CallerLookup.Unknown.class);

        write("callers.yaml", "  - name: a\n    rights: []\n");
        file.look();
        assertThat(recognized(file, "two")).isInstanceOf(CallerLookup.Known.class);
        Files.writeString(path, "callers: &endless [*endless]");
        file.look();
        Files.delete(path);
        file.look();
        assertThat(recognized(file, "two")).isInstanceOf(CallerLookup.Known.class);
        write("callers.yaml", entry("a", "three"));
        file.look();
        assertThat(recognized(file, "three")).isInstanceOf(CallerLookup.Known.class);
    }

    /** An operator who has removed a caller must learn that its token still works. */
    @Test
    void aBrokenFileIsAProblemUntilItIsMended() throws IOException {
        var file = open(write("callers.yaml", entry("a", "one")));
        assertThat(file.problems()).isEmpty();

        write("callers.yaml", "  - nmae: a\n");
        file.look();
        assertThat(file.problems()).singleElement().asString().contains("callers-file-unusable");

        write("callers.yaml", entry("b", "two"));
        file.look();
        assertThat(file.problems()).isEmpty();
    }

    /** Reading a pipe takes until somebody writes to it. */
    @Test
    void aFileThatHangsIsAProblemAndDelaysNobody() throws Exception {
        var path = write("callers.yaml", entry("a", "one"));
        var file = open(path);
        var pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        Files.move(pipe, path, StandardCopyOption.ATOMIC_MOVE);

        Awaitility.await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> {
            assertThat(recognized(file, "one")).isInstanceOf(CallerLookup.Known.class);
            assertThat(file.problems()).singleElement().asString().contains("Check the volume");
        });

        file.close();
        write("callers.yaml", entry("a", "two"));
        await(file, "two", CallerLookup.Known.class);
    }

    /** {@code synod token … >> callers.yaml}, when there is no such file yet. */
    @Test
    void theOutputOfSynodTokenIsACompleteFile() throws IOException {
        var path = Files.writeString(directory.resolve("new.yaml"), entry("a", "one") + entry("b", "two"));
        var file = open(path);

        assertThat(recognized(file, "one")).isInstanceOf(CallerLookup.Known.class);
        assertThat(recognized(file, "two")).isInstanceOf(CallerLookup.Known.class);
    }

    /** As Kubernetes changes a mounted secret: the path is a link to a link, and that is exchanged. */
    @Test
    void aLinkThatIsSwappedIsAChange() throws IOException {
        for (var version : List.of("v1", "v2")) {
            Files.createDirectory(directory.resolve(version));
            write(version + "/callers.yaml", entry("a", "secret-" + version));
        }
        var data = Files.createSymbolicLink(directory.resolve("..data"), Path.of("v1"));
        var file = open(
                Files.createSymbolicLink(directory.resolve("callers.yaml"), Path.of("..data/callers.yaml")));
        assertThat(recognized(file, "secret-v1")).isInstanceOf(CallerLookup.Known.class);

        var next = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of("v2"));
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);

        await(file, "secret-v2", CallerLookup.Known.class);
        assertThat(recognized(file, "secret-v1")).isInstanceOf(CallerLookup.Unknown.class);
    }

    @Test
    void aCallerMayHaveANewTokenBesideTheOldUntilThatExpires() throws IOException {
        var old = new NewCaller("a", List.of("*:*:*"), Optional.of(NOW)).entry("old");
        var file = open(write("callers.yaml", old, entry("a", "new")));

        assertThat(recognized(file, "old")).isEqualTo(new CallerLookup.Expired());
        assertThat(file.callers()
                .authenticate(List.of(new Credential.Bearing(TokenHash.shown("old"))), NOW.minusSeconds(1)))
                .isInstanceOf(CallerLookup.Known.class);
        assertThat(recognized(file, "new")).isInstanceOf(CallerLookup.Known.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: a, token: MARKER, rights: ['*:*:*']}                     | callers[0] (a): token must be sha256:
            {name: a, tokn: MARKER, rights: ['*:*:*']}                      | callers[0].tokn is unknown
            {name: a, token LEAK, rights: ['*:*:*']}                        | callers[0] has a field that
            {name: a, token:LEAK: x, rights: ['*:*:*']}                     | callers[0] has a field that
            {name: LEAK, token: a, rights: ['*:*:*']}                       | token must be sha256:
            {name: a, subject: s, rights: [LEAK]}                           | must be kind:verb:names
            {name: a, subject: s, rights: [LEAK:x:y]}                       | Known are sessions:open
            'LEAK'                                                          | callers[0]
            [LEAK]                                                          | callers[0]
            {name: a, rights: ['*:*:*']}                                    | callers[0] (a): it needs one of token,
            {name: a, subject: s, certificate: c, rights: ['*:*:*']}        | callers[0] (a): it needs one of token,
            {name: a, subject: s}                                           | callers[0] (a): it needs rights
            {subject: s, rights: ['*:*:*']}                                 | callers[0]: name must be
            {name: a, subject: s, rights: ['locks:take:*']}                 | Known are sessions:open
            {name: a, subject: s, rights: ['locks']}                        | must be kind:verb:names
            {name: a, subject: s, rights: ['locks:read:*x']}                | must end in a name
            {name: a, subject: s, rights: ['cluster:read:x']}               | there is one cluster
            {name: a, subject: s, rights: ['*:*:*'], expires: 2027-01-01}   | expires has no time of day
            {name: a, subject: 's                                           | it is not valid YAML
            &endless [*endless]                                             | Remove the YAML alias
            """)
    void whatCannotBeMeantIsToldWithoutASecret(String entry, String sentence) throws IOException {
        var leak = "synod_" + "MARKER".repeat(7);
        var path = directory.resolve("callers.yaml");
        Files.writeString(path, "callers: [" + entry.replace("LEAK", leak) + "]\n");

        assertThatThrownBy(() -> open(path))
                .isInstanceOf(InvalidCallersException.class)
                .hasMessageStartingWith("synod.security.callers is " + path + ", but ")
                .hasMessageContaining(sentence)
                .satisfies(wrong -> assertThat(wrong.getMessage()).doesNotContainIgnoringCase("marker"));
    }

    @Test
    void aRightIsToNamesAsTheyAreWritten() {
        var caller = new Caller("a", List.of(Right.parse("locks:acquire:billing.*"), Right.parse("*:read:ledger")));

        assertThat(caller.may(Operation.ACQUIRE_LOCKS, "billing.eu")).isTrue();
        assertThat(caller.may(Operation.ACQUIRE_LOCKS, "billing")).isFalse();
        assertThat(caller.may(Operation.BREAK_LOCKS, "billing.eu")).isFalse();
        assertThat(caller.may(Operation.READ_TOPICS, "ledger")).isTrue();
        assertThat(caller.may(Operation.READ_TOPICS, "ledger2")).isFalse();
        assertThat(caller.may(Operation.READ_CLUSTER, "")).isFalse();
        assertThat(caller.mayAll(Operation.READ_LOCKS, "ledger")).as("one name is not all that begin so").isFalse();
        assertThat(caller.mayAll(Operation.ACQUIRE_LOCKS, "billing.")).isTrue();
        assertThat(caller.mayAll(Operation.ACQUIRE_LOCKS, "bill")).isFalse();
    }
}
