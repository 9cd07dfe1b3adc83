package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.synod.testreport.Readme;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Does the command line understand each command that a page shows? */
class ManualCommandsTest {

    /** The launcher does these itself. */
    private static final List<String> OF_THE_LAUNCHER = List.of("install", "build", "image", "simulate", "demo");

    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    @Test
    void eachCommandAndOptionExists() throws IOException {
        var commands = new ArrayList<List<String>>();
        for (var page : Readme.paths()) {
            Readme.page(page).commands().stream()
                    .filter(line -> line.startsWith("./synod "))
                    .map(ManualCommandsTest::arguments)
                    .filter(words -> !OF_THE_LAUNCHER.contains(words.getFirst()))
                    .forEach(commands::add);
        }

        assertThat(commands).isNotEmpty().allSatisfy(words -> {
            var line = FakeTools.line(words.getFirst());
            assertThatCode(() -> line.parseArgs(words.toArray(String[]::new))).doesNotThrowAnyException();
        });
    }

    /** What a shell passes on: the words after the program, up to a redirection or a comment. */
    private static List<String> arguments(String line) {
        return WORD.matcher(line).results()
                .map(word -> word.group().replace("'", ""))
                .skip(1)
                .takeWhile(word -> !word.matches("\\d?>>?|\\||#"))
                .toList();
    }
}
