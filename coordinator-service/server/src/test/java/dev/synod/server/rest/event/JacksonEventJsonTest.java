package dev.synod.server.rest.event;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class JacksonEventJsonTest {

    private final JacksonEventJson json = new JacksonEventJson(new JsonMapper());

    @Test
    void theArchiveGetsWhatADatabaseCanStore() {
        assertThat(text(new EventContent.Json(new byte[] {'"', 0, 'a', '"'}))).isEqualTo("\"a\"");
        assertThat(text(EventContent.Json.of("\"\\u0000\""))).isEqualTo("\"\\u0000\"");
    }

    /** Characters of one to four bytes, at every place between two pieces. */
    @Test
    void largeDataIsWrittenUnchanged() {
        for (int shift = 0; shift < 5; shift++) {
            var data = "\"" + "a".repeat(shift) + "a\u00e4\u20ac\ud83d\ude00".repeat(10_000) + "\"";
            var read = json.read(data.getBytes(StandardCharsets.UTF_8));

            assertThat(json.mapper().writeValueAsBytes(List.of(read, read)))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("[" + data + "," + data + "]");
        }
    }

    private String text(EventContent content) {
        return json.text(new StampedEvent(
                new EventId("p@1", 1),
                new TopicName("t"),
                1,
                "said",
                Optional.empty(),
                content,
                new Position(1),
                List.of(),
                new CausalStamp("p@1", new LamportClock(1), VectorClock.from(Map.of("p@1", 1L))),
                Instant.EPOCH));
    }
}
