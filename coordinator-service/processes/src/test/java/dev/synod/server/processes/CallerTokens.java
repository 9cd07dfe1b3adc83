package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Packaged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code synod token} as an operator does. */
final class CallerTokens {

    private CallerTokens() {}

    /** Adds a caller to the file, and returns the file beside it that has the token. */
    static Path create(Path callers, String name, String... rights) throws IOException, InterruptedException {
        var token = callers.resolveSibling(name + ".token");
        var line = new ArrayList<>(List.of("token", name, "--expires", "1d"));
        line.addAll(List.of(rights));
        int exit = new ProcessBuilder(Packaged.verb(line))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(callers.toFile()))
                .redirectError(token.toFile())
                .start()
                .waitFor();
        assertThat(exit).as(Files.readString(token)).isZero();
        return token;
    }
}
