package dev.synod.server.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.journal.storage.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncrementalSyncTest {

    private final SimulatedDisk disk = new SimulatedDisk();

    @ParameterizedTest
    @CsvSource({"1, 32", "300, 4", "5000, 1"})
    void aSlowDiskGetsFewerSyncs(long millisOfASync, int syncs) throws IOException {
        try (var file = disk.create(Path.of("/large"))) {
            int before = disk.operations();
            var parts = new IncrementalSync(file, () -> Duration.ofMillis(disk.operations() * millisOfASync).toNanos());
            for (int write = 0; write < 64; write++) {
                parts.wrote(IncrementalSync.PART / 2);
            }
            assertThat(disk.operations() - before).isEqualTo(syncs);
        }
    }
}
