package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What does bash offer for Tab, with the script of {@code synod completion}? */
@Timeout(60)
class CompletionTest {

    private static final String PRESS_TAB = """
            source "$0"
            COMP_WORDS=(synod "$@") COMP_CWORD=$# COMP_LINE="synod $*"
            _complete_synod
            echo "${COMPREPLY[*]}"
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            members TAB                  | add remove settle check
            locks --url x break y --rTAB | --reason
            elections transfer --rTAB    | --reason
            why TAB                      | lock election job partition
            why lock x --fTAB            | --firing
            locks lock --pTAB            | --prefix
            bench TAB                    | locks contended writes reads local-reads
            bench locks wTAB             | writes
            status --output TAB          | table json
            completion TAB               | bash zsh
            help meTAB                   | members
            inTAB                        | ''
            """)
    void tabOffersWhatMayFollow(String line, String offered) throws IOException {
        assertThat(offers(line)).isEqualTo(offered);
    }

    @Test
    void tabOffersTheVerbsThatTheLauncherNames() throws IOException {
        assertThat(offers("iTAB", "--launcher-verbs=image,install")).isEqualTo("image install");
    }

    private String offers(String line, String... options) throws IOException {
        var script = new StringWriter();
        var arguments = new ArrayList<>(List.of("completion", "bash"));
        arguments.addAll(List.of(options));
        var verbs = FakeTools.line("completion").setOut(new PrintWriter(script));
        assertThat(verbs.execute(arguments.toArray(String[]::new))).isZero();

        var file = Files.writeString(directory.resolve("completion"), script.toString());
        var command = new ArrayList<>(List.of("bash", "-c", PRESS_TAB, file.toString()));
        command.addAll(List.of(line.replace("TAB", "").split(" ", -1)));
        var bash = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
