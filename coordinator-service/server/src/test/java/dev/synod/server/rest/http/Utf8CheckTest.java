package dev.synod.server.rest.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.json.JsonMapper;

/** Does the check let every character pass, and find a forbidden sequence that two reads divide? */
class Utf8CheckTest {

    private final JsonMapper mapper = new JsonMapper(new UncachedJsonFactory());

    @Test
    void everyCharacterIsRead() {
        var all = IntStream.rangeClosed(0x7F, Character.MAX_CODE_POINT)
                .filter(point -> point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();

        assertIsRead(all, ('"' + all + '"').getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE", "UTF-32"})
    void theOtherEncodingsOfUnicodeAreRead(String encoding) {
        assertIsRead("\u00c0\u00fc", "\"\u00c0\u00fc\"".getBytes(Charset.forName(encoding)));
    }

    @Test
    void aSequenceIsFoundAcrossReads() throws IOException {
        var text = Utf8Check.of(new ByteArrayInputStream(HexFormat.of().parseHex("22f49080")));

        assertThat(text.read()).isEqualTo('"');
        assertThat(text.read()).isEqualTo(0xF4);
        assertThatThrownBy(text::read).isInstanceOf(StreamReadException.class);
    }

    private void assertIsRead(String expected, byte[] json) {
        assertThat(mapper.readValue(json, String.class)).isEqualTo(expected);
        assertThat(mapper.readValue(new ByteArrayInputStream(json), String.class)).isEqualTo(expected);
    }
}
