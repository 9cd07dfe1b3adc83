package dev.synod.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.synod.client.Events.Publication;
import dev.synod.spring.json.ApplicationJson;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/** Does the outbox refuse what Synod would refuse? Does a row give back each character of what was written? */
class OutboxEventTest {

    private static final ApplicationJson JSON = ApplicationJson.of(new JsonMapper());

    private static OutboxEvent with(String data) {
        return OutboxEvent.of("orders", new Publication("placed", Optional.empty(), new RawValue(data)), JSON);
    }

    static Stream<String> refusedData() {
        return Stream.of(
                "",
                "1 2",
                "{\"a\":",
                "{\"a\":1,\"a\":2}",
                "\"\\ud800\"",
                "1e9999999999999",
                "9".repeat(1_001),
                "[".repeat(401) + "]".repeat(401),
                "\"" + "ü".repeat(131_072) + "\"");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource
    void refusedData(String data) {
        assertThatIllegalArgumentException().isThrownBy(() -> with(data)).withMessageContaining("placed in orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "synod.locks", "-orders", "two words", "o'clock"})
    void refusedTopic(String topic) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OutboxEvent.of(topic, new Publication("placed", Optional.empty(), 1), JSON));
    }

    @Test
    void refusedTypeOrKey() {
        Stream.of(
                        new Publication("", Optional.empty(), 1),
                        new Publication("a\nb", Optional.empty(), 1),
                        new Publication("t".repeat(201), Optional.empty(), 1),
                        new Publication("placed", Optional.of("k".repeat(501)), 1),
                        new Publication("placed", Optional.of("\ud800"), 1))
                .forEach(refused -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> OutboxEvent.of("orders", refused, JSON)));
    }

    @Test
    void aRowGivesItsEventsBack() {
        var events = List.of(
                with("-1.10E+2"),
                with("null"),
                with("\"a\\\"}😀\""),
                with("[".repeat(400) + "]".repeat(400)),
                with("\"" + "x".repeat(262_142) + "\""),
                new OutboxEvent("ty\"pe", Optional.of(",\"data\":\n"), "{\"data\":{\"key\":[]}}"));

        assertThat(OutboxEvent.parse(OutboxEvent.text(events))).isEqualTo(events);
        assertThat(events.get(0).data()).isEqualTo("-1.10E+2");
    }
}
