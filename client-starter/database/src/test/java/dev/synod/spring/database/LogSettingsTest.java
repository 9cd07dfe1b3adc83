package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.testreport.Await;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** How does an operator raise the level of the log, and say that it was restored? */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
class LogSettingsTest {

    private static ReplicaSettings read(String name, String value) {
        var source = new MapConfigurationPropertySource(Map.of("synod.client.database." + name, value));
        return LogSettings.read(new Binder(source), ReplicaSettings.STANDARD);
    }

    @Test
    void atLevel12TheStartSaysSoUntilTheSettingRaisesIt(CapturedOutput output) {
        var url = Databases.postgres();
        Branch.start(url, List.of(), "synod.client.database.level=12").close();
        assertThat(output).containsOnlyOnce("synod.client.database.level=13");

        Branch.start(url, List.of()).close();
        assertThat(Databases.level(url)).isEqualTo(12);

        try (var raising = Branch.start(url, List.of(), "synod.client.database.level=13")) {
            Await.eventually("the log is raised", () -> raising.context().isActive() && Databases.level(url) == 13);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-03-01T08:00:00Z", "2026-03-01T09:00+01:00", "2026-03-01 09:00:00 +01:00"})
    void theRestoreIsAnyTimeWithItsZone(String text) {
        assertThat(read("restored-at", text).restored()).contains(Instant.parse("2026-03-01T08:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource({
        "restored-at, true, names no instant",
        "restored-at, 2026-03-01T08:00:00, names no instant",
        "restored-at, 2999-01-01T00:00:00Z, in the future",
        "level, 14, no feature level",
        "level, 0.3.0, no feature level"
    })
    void anotherValueStopsTheStart(String name, String value, String problem) {
        assertThatThrownBy(() -> read(name, value))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll(name, value, problem);
    }
}
