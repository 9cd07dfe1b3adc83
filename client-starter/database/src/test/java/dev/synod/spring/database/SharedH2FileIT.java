package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Do two processes share their locks through one file? */
@Tag("long")
class SharedH2FileIT {

    private static long token(String answer) {
        return Long.parseLong(answer.substring("token ".length()));
    }

    private static BranchProcess start(Path directory, String name) throws IOException {
        var url = "jdbc:h2:" + directory.resolve("reports") + ";AUTO_SERVER=TRUE";
        return new BranchProcess(url, "idle", directory.resolve(name + ".log"));
    }

    private static long lock(BranchProcess branch, String name) throws IOException {
        Await.eventually("it has " + name, () -> branch.ask("lock " + name).startsWith("token"));
        return token(branch.answers().getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void theSecondGoesOnWhenTheOneThatServesTheFileEnds(String signal, @TempDir Path directory) throws IOException {
        try (var first = start(directory, "first")) {
            lock(first, "own");
            try (var second = start(directory, "second")) {
                lock(second, "other");
                long held = lock(first, "door");
                assertThat(second.ask("lock door")).isEqualTo("taken");

                first.signal(signal);

                assertThat(lock(second, "door")).isGreaterThan(held);
            }
        }
    }

    @Test
    void twoThatBeginTogetherOnANewFileShareIt(@TempDir Path directory) throws IOException {
        try (var one = start(directory, "one");
                var other = start(directory, "other")) {
            lock(other, "own");
            lock(one, "door");

            assertThat(other.ask("lock door")).isEqualTo("taken");
        }
    }
}
