package dev.synod.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.cli.process.ExitCode;
import dev.synod.testreport.Ports;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Does {@code synod bench} say what it will do, or what is wrong with its options? */
class BenchOptionsTest {

    private final StringWriter said = new StringWriter();

    private int run(String line) {
        var writer = new PrintWriter(said);
        return FakeTools.line("").setOut(writer).setErr(writer).execute(line.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bench lock              | is not a workload. Write locks, contended, writes, reads, local-reads
            bench --clients 0       | --clients must be from 1 to 10000
            bench --rate 0          | --rate must be from 1 to 1000000
            bench --for 0s          | --for must be more than 0s and at most 1h
            bench --for 10          | Write 250ms, 30s, 5m or PT30S
            bench --warm-up PT-1S   | is not a duration
            bench --warm-up 2h      | --warm-up must be at most 1h
            bench --plot /no/a.md   | --plot must be a file in a folder that you may write
            bench --output xml      | --output must be table or json
            bench --url ftp://x     | is not the URL of an instance
            bench --url u:pa,ss@x   | contains a user name or a password
            bench --url x:99999     | is not the URL of an instance
            """)
    void aWrongOptionIsExplained(String line, String hint) {
        assertThat(run(line)).isEqualTo(2);
        assertThat(said.toString()).contains(hint);
    }

    @ParameterizedTest
    @ValueSource(strings = {" --url ", ","})
    void theLoadAndItsDurationAreAnnouncedBeforeItBegins(String separator) {
        int free = Ports.free();
        var url = "http://127.0.0.1:" + free;

        int exitCode = run("bench locks local-reads --for 2s --warm-up 1s --clients 3 --url " + url + separator + url);

        assertThat(exitCode).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(said.toString().lines().findFirst().orElseThrow())
                .contains("http://127.0.0.1:" + free + ", http://127.0.0.1:" + free)
                .endsWith("for 10 s: 3 clients; locks, local-reads");
        assertThat(said.toString()).contains("other clients wait longer", "nothing listens there");
    }
}
