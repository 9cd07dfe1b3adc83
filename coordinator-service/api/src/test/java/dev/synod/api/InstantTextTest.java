package dev.synod.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstantTextTest {

    @ParameterizedTest
    @ValueSource(strings = {
        "2026-01-01T12:00:00Z",
        "2026-01-01T13:00:00+01:00",
        "2026-01-01 13:00:00+01",
        "2026-01-01 13:00:00.000 +0100",
        "2026-01-01T13:00:00 01:00",
        "2026-01-01T06:30-05:30",
        "2026-01-01 7:00 GMT-5",
        "2026-01-01t12:00z",
        "2026-01-01T12Z",
        " 2026-01-01 12:00:00 UTC ",
        "20260101T120000Z",
        "2026-01-01T13:00+01:00[Europe/Berlin]",
        "2026-01-01T12:00Z[Europe/Berlin]",
        "2026-01-01T13:00[europe/berlin]",
        "2026-01-01 13:00 Europe/Berlin"
    })
    void readsEachSpellingOfOneInstant(String text) {
        assertThat(InstantText.parse(text)).isEqualTo(Instant.parse("2026-01-01T12:00:00Z"));
    }

    @Test
    void keepsAFractionAndTakesTheOffsetOfATimeThatComesTwice() {
        assertThat(InstantText.parse("2026-10-25 02:30:00,25+01:00[Europe/Berlin]"))
                .isEqualTo(Instant.parse("2026-10-25T01:30:00.250Z"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-01-01T12:00:00                     | has no offset
            2026-01-01 12:00                        | has no offset
            2026-01-01 12 00                        | must be a date and a time
            2026-01-01                              | has no time of day
            2026-03-29T02:30[Europe/Berlin]         | skip
            2026-10-25T02:30[Europe/Berlin]         | show twice
            2026-01-01T13:00+02:00[Europe/Berlin]   | an offset that Europe/Berlin does not have
            2026-01-01T13:00[Europe/Atlantis]       | Europe/Atlantis
            2026-02-30T12:00Z                       | is no time
            2026-01-01 12:00 CST                    | must be a date and a time
            yesterday                               | must be a date and a time
            """)
    void saysWhyATextNamesNoInstant(String text, String cause) {
        assertThatIllegalArgumentException().isThrownBy(() -> InstantText.parse(text)).withMessageContaining(cause);
    }
}
