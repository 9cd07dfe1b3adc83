package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Does each verb explain itself, and is it the same verb if the parser knows no other? */
class VerbsTest {

    private final CommandLine all = FakeTools.line("");

    private static List<CommandLine> below(CommandLine line) {
        var found = new ArrayList<CommandLine>();
        line.getSubcommands().values().forEach(verb -> {
            found.add(verb);
            found.addAll(below(verb));
        });
        return found;
    }

    @Test
    void eachHelpNamesTheExitCodes() {
        assertThat(below(all))
                .filteredOn(verb -> !verb.getCommandName().equals("help"))
                .hasSizeGreaterThan(30)
                .allSatisfy(verb -> assertThat(verb.getCommandSpec().usageMessage().exitCodeList())
                        .as(verb.getCommandSpec().qualifiedName())
                        .isNotEmpty());
    }

    @Test
    void aVerbIsTheSameWithoutTheOthers() {
        all.getSubcommands().forEach((name, verb) -> {
            var alone = Optional.ofNullable(
                    FakeTools.line(name).getSubcommands().get(name));

            assertThat(verb.getCommandName()).isEqualTo(name);
            assertThat(alone.map(CommandLine::getUsageMessage)).as(name).hasValue(verb.getUsageMessage());
        });
    }

    @Test
    void aVerbNeedsTheParserOfNoOther() {
        assertThat(FakeTools.line("status").getSubcommands()).containsOnlyKeys("status");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh"})
    void theCompletionKnowsVerbsAndOptions(String shell) {
        var said = new StringWriter();

        int exitCode = FakeTools.line("completion")
                .setOut(new PrintWriter(said))
                .execute("completion", shell);

        assertThat(exitCode).isZero();
        assertThat(said.toString()).contains("complete -F", "elections", "--prefix", "bashcompinit");
    }

    /** The launcher turns {@code help VERB} into {@code VERB --help}. */
    @ParameterizedTest
    @ValueSource(strings = {"nonsense", "nonsense --help", "nonsense -h", "nonsense --url=x", "help nonsense"})
    void anUnknownVerbIsAUsageError(String line) {
        var said = new StringWriter();

        int exitCode = all.setErr(new PrintWriter(said)).execute(line.split(" "));

        assertThat(exitCode).isEqualTo(2);
        assertThat(said.toString())
                .startsWith("synod: there is no command 'nonsense'")
                .contains("The commands are server");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "help", "help locks", "locks --help", "members add --help"})
    void helpIsNoError(String line) {
        var said = new StringWriter();

        assertThat(all.setOut(new PrintWriter(said)).execute(line.split(" "))).isZero();
        assertThat(said.toString()).contains("Usage: synod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"members bogus", "members bogus --help", "members -h bogus", "help members bogus"})
    void anUnknownVerbAfterAKnownOneIsAUsageError(String line) {
        var said = new StringWriter();

        int exitCode = all.setErr(new PrintWriter(said)).execute(line.split(" "));

        assertThat(exitCode).isEqualTo(2);
        assertThat(said.toString()).startsWith("synod members: there is no command 'bogus'").contains("add | remove");
    }

    @ParameterizedTest
    @CsvSource({
        "help members, members",
        "help members add, members add",
        "help locks break, locks break",
        "help why lock, why",
        "server --synod.node.id=1 --help, server"
    })
    void theHelpIsThatOfTheLastVerb(String line, String verb) {
        var said = new StringWriter();

        assertThat(all.setOut(new PrintWriter(said)).execute(line.split(" "))).isZero();
        assertThat(said.toString()).startsWith("Usage: synod " + verb + " [-hV]");
    }
}
