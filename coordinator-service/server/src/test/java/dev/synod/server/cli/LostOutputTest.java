package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.SynodServer;
import dev.synod.testreport.Jvm;
import java.io.File;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What a real process does if nobody takes what it prints. Java reports that only to those who ask. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /dev/full")
@Tag("long")
class LostOutputTest {

    private static ProcessBuilder synod(String... arguments) {
        return Jvm.with("-XX:TieredStopAtLevel=1").running(SynodServer.class, arguments);
    }

    @Test
    void aFullDiskIsAFailure() throws Exception {
        var verb = synod("token", "shop", "locks:read:*").redirectOutput(new File("/dev/full")).start();

        assertThat(verb.errorReader().lines()).anyMatch(line -> line.startsWith("synod: cannot write to standard"));
        assertThat(verb.waitFor()).isEqualTo(1);
    }

    /** As in {@code synod events orders --follow | head -1}. */
    @Test
    void followingEndsQuietlyWhenItsReaderHasGone() throws Exception {
        try (var instance = new FakeInstance().answers("GET /v1/topics/", "{\"events\":[{}],\"next\":1}")) {
            var verb = synod("events", "orders", "--follow", "--output=json", "--url=" + instance.url()).start();
            try {
                assertThat(verb.inputReader().readLine()).isEqualTo("{}");
                verb.getInputStream().close();

                assertThat(verb.waitFor(30, TimeUnit.SECONDS)).isTrue();
                assertThat(verb.exitValue()).isZero();
                assertThat(verb.errorReader().lines()).noneMatch(line -> line.startsWith("synod:"));
            } finally {
                verb.destroyForcibly();
            }
        }
    }
}
