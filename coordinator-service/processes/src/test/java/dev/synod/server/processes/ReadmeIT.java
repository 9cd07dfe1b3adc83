package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Readme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the requests of the pages in a shell, at a new node such as their reader has. */
@Timeout(180)
class ReadmeIT {

    /** Where the README's node listens, and what differs from run to run. */
    private static final String URL = "localhost:7171";

    private static final String TIME = "\"grantedAt\":\"[^\"]*\"";
    private static final Pattern POSITION = Pattern.compile("\\d{16}");
    private static final Pattern TOKEN = Pattern.compile("\"fencingToken\":(\\d+)");

    /** How far the node's positions are from those of the page: each cluster begins at the time of its founding. */
    private long offset;

    @Test
    void eachRequestSucceedsAndEachAnswerIsAsThePageShowsIt() throws IOException, InterruptedException {
        try (var cluster = new ClusterOfProcesses("readme", 1)) {
            cluster.start();
            var answer = "";
            var compared = new ArrayList<String>();
            for (var block : Readme.page("docs/http.md").blocks()) {
                if (block.language().equals("json")) {
                    var shown = String.join("\n", block.lines());
                    offset = compared.isEmpty() ? token(answer) - token(shown) : offset;
                    assertThat(withoutTime(answer)).isEqualTo(withoutTime(atThisNode(shown)));
                    compared.add(answer);
                }
                for (var line : curls(block.language().equals("sh") ? block.lines() : List.of())) {
                    answer = typed(line, cluster);
                }
            }
            assertThat(compared).hasSize(6);
            for (var line : curls(Readme.page("docs/monitoring.md").commands())) {
                assertThat(typed(line, cluster)).isNotBlank();
            }
        }
    }

    private static List<String> curls(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("curl ")).toList();
    }

    private static long token(String json) {
        return Long.parseLong(TOKEN.matcher(json).results().findFirst().orElseThrow().group(1));
    }

    private String atThisNode(String text) {
        return POSITION.matcher(text).replaceAll(shown -> String.valueOf(Long.parseLong(shown.group()) + offset));
    }

    private String typed(String line, ClusterOfProcesses cluster) throws IOException, InterruptedException {
        var command = atThisNode(line).replace(URL, cluster.node(1).url()).replace("curl ", "curl -fsS ");
        var shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
        var said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as("%s%n%s", line, said).isZero();
        return said;
    }

    private static String withoutTime(String json) {
        return json.strip().replaceAll(TIME, "\"grantedAt\":\"…\"");
    }
}
