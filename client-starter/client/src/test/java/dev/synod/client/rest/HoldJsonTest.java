package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.client.SynodException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** The short way for locks gives what Jackson's data binding gives. */
class HoldJsonTest {

    private static final String NAMES = "\"lock\":\"l\",\"hold\":\"h\",\"session\":\"p@1\",\"mode\":\"shared\"";
    private static final String WAITING = "{" + NAMES + ",\"state\":\"waiting\",\"queuePosition\":3";

    private final Json json = new Json();

    private static HttpAnswer answer(String body) {
        return new HttpAnswer(200, body, OptionalLong.of(1), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private static String held(String at) {
        return "{" + NAMES + ",\"state\":\"held\",\"fencingToken\":9007199254740993,\"grantedPosition\":7,"
                + "\"grantedAt\":\"" + at + "\",\"context\":\"lamport=4;p@1=2\"}";
    }

    @Test
    void knowsAllFieldsOfTheRecords() {
        assertThat(Hold.class.getRecordComponents()).hasSize(12);
        assertThat(HoldRequest.class.getRecordComponents()).hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"session\":\"p@1\",\"wait\":\"1m\"}",
                "{\"queue\":false}",
                "{\"session\":\"p@1\",\"keepFor\":\"12h\"}",
                """
                {"session":"a\\"b\\\\c\\nä","ttl":"1s","process":"p","mode":"permit","permits":3,"lockDelay":"2s",
                "wait":"3s","queue":true,"open":{"process":"q"}}"""
            })
    void writesARequest(String text) {
        var request = json.read(answer(text), HoldRequest.class);

        assertThat(JsonMapper.shared().readTree(json.text(request))).isEqualTo(JsonMapper.shared().readTree(text));
    }

    @Test
    void readsAHoldAndIgnoresWhatItDoesNotKnow() {
        for (var text : List.of(
                WAITING + "}",
                WAITING + ",\"fencingToken\":null,\"new\":{\"lock\":\"other\",\"a\":[1,{}]},\"newer\":[]}",
                held("2026-12-29T05:17:59.775Z"),
                WAITING + ",\"keptUntil\":\"2026-12-29T05:17:59Z\",\"released\":true}",
                held("2026-12-29T06:17:59+01:00"),
                held("+10000-01-01T00:00:00Z"))) {
            assertThat(json.hold(answer(text))).isEqualTo(json.read(answer(text), Hold.class));
        }
    }

    @Test
    void readsTimesOfAllPrecisions() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            int unit = List.of(1, 1_000, 1_000_000, 1_000_000_000).get(i % 4);
            long second = random.nextLong(-60_000_000_000L, 250_000_000_000L);
            var time = Instant.ofEpochSecond(second, (long) random.nextInt(1_000_000_000) / unit * unit);

            assertThat(json.hold(answer(held(time.toString()))).grantedAt()).contains(time);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{}",
                "<html>secret",
                WAITING,
                WAITING + ",\"state\":\"secret\"}",
                WAITING + ",\"queuePosition\":\"secret\"}",
                WAITING + ",\"context\":\"secret\"}",
                WAITING + ",\"grantedAt\":\"2026-13-01T00:00:00Z\"}",
                WAITING + ",\"state\":\"held\"}"
            })
    void anythingElseIsAnUnknownOutcomeAndIsNotQuoted(String text) {
        assertThatThrownBy(() -> json.hold(answer(text)))
                .isInstanceOf(SynodException.UnknownOutcome.class)
                .hasMessage("Synod's answer is not a valid Hold")
                .hasNoCause();
    }
}
