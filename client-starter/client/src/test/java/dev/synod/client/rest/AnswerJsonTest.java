package dev.synod.client.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.Hold;
import dev.synod.api.HoldRequest;
import dev.synod.client.SynodException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** What the client writes for a lock, and what it accepts as the answer. */
class AnswerJsonTest {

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
        var newer = WAITING + ",\"fencingToken\":null,\"new\":{\"lock\":\"other\",\"a\":[1,{}]},\"newer\":[]}";
        var held = json.read(answer(held("2026-12-29T05:17:59.775Z")), Hold.class);

        assertThat(json.read(answer(newer), Hold.class)).isEqualTo(json.read(answer(WAITING + "}"), Hold.class));
        assertThat(held.fencingToken()).contains(9_007_199_254_740_993L);
        assertThat(held.grantedAt()).contains(Instant.parse("2026-12-29T05:17:59.775Z"));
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
        assertThatThrownBy(() -> json.read(answer(text), Hold.class))
                .isInstanceOf(SynodException.UnknownOutcome.class)
                .hasMessage("Synod's answer is not a valid Hold")
                .hasNoCause();
    }
}
