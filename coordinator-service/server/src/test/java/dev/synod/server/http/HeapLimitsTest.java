package dev.synod.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapLimitsTest {

    @ParameterizedTest
    @ValueSource(ints = {64, 256, 384, 512})
    void areThoseThatOperatorsRead(int megabytes) throws IOException {
        var limits = HeapLimits.of((long) megabytes << 20, Integer.MAX_VALUE, HeapLimits.CONNECTION_BYTES);

        assertThat(Files.readAllLines(Path.of("../../docs/limits.md")))
                .contains(String.format(
                        Locale.US,
                        "| %d MB | %,d | %,d | %,d | %d MB |",
                        megabytes,
                        limits.connections(),
                        limits.requests(),
                        limits.waiting(),
                        limits.bodyBytes() >> 20));
    }
}
