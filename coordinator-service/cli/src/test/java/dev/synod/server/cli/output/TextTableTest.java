package dev.synod.server.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Does a table fit the terminal, and have colours only where they can be seen? */
class TextTableTest {

    private static final Map<String, String> XTERM = Map.of("TERM", "xterm");

    private final TextTable table = new TextTable("LOCK", "STATE", "HELD BY")
            .row("ledger", "held", "a-session-whose-name-is-long@1042")
            .row("orders", "failed", "b@7");

    @Test
    void aFileGetsEverythingWithoutColours() {
        assertThat(table).hasToString("""
                LOCK    STATE   HELD BY
                ledger  held    a-session-whose-name-is-long@1042
                orders  failed  b@7
                """);
    }

    @Test
    void theLongestColumnGivesWayUntilTheLinesFit() {
        var narrow = Terminal.of(Optional.of(40), Map.of("TERM", "xterm", "NO_COLOR", "1"));

        assertThat(table.fitting(narrow).lines())
                .allMatch(line -> line.length() <= 40)
                .contains("ledger  held    a-session-whose-name-is…", "orders  failed  b@7");
    }

    @Test
    void coloursAreForTerminalsThatHaveThem() {
        assertThat(table.fitting(Terminal.of(Optional.of(80), XTERM)))
                .contains("\u001B[32mheld\u001B[0m", "\u001B[31mfailed\u001B[0m");
        assertThat(table.fitting(Terminal.of(Optional.empty(), XTERM))).doesNotContain("\u001B");
        assertThat(table.fitting(Terminal.of(Optional.of(80), Map.of("TERM", "dumb")))).doesNotContain("\u001B");
    }

    @Test
    void applicationsCannotControlTheTerminal() {
        assertThat(new TextTable("VALUE").row("a\u001B[2Jb").toString()).contains("a [2Jb");
        assertThat(Terminal.NONE.wrapped("", "a\u001B[2Jb")).isEqualTo("a [2Jb");
    }

    @Test
    void aSentenceBreaksAtSpaces() {
        var terminal = Terminal.of(Optional.of(40), Map.of());

        assertThat(terminal.wrapped("  ", "billing-0 has held the lock ledger for three hours").lines())
                .containsExactly("  billing-0 has held the lock ledger for", "  three hours");
    }

    @Test
    void noCharacterIsCutInHalf() {
        var emoji = Character.toString(0x1F600);
        var narrow = Terminal.of(Optional.of(40), Map.of("TERM", "xterm", "NO_COLOR", "1"));

        assertThat(new TextTable("KEY").row(emoji.repeat(30)).fitting(narrow).lines())
                .containsExactly("KEY", emoji.repeat(19) + "…");
    }
}
