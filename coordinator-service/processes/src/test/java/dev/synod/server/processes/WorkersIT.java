package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.synod.testreport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Do the workers of {@code docs/workers} lead one after the other, at a real node? */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
@Tag("long")
class WorkersIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String WORKING = "working with token ";
    private static final int TTL_SECONDS = 5;
    private static final int STEPS_A_SECOND = 2;
    private static final int NO_SUCH_PROGRAM = 127;

    private final ClusterOfProcesses cluster = new ClusterOfProcesses("workers", 1);

    enum Language {
        PYTHON("python3", "leader.py"),
        NODE("node", "leader.mjs");

        private final String program;
        private final Path file;

        Language(String program, String file) {
            this.program = program;
            this.file = Path.of("..", "..", "docs", "workers", file);
        }
    }

    @BeforeAll
    void startNode() {
        for (var language : Language.values()) {
            try (var version = Verb.start("version", List.of("env", language.program, "--version"))) {
                assumeFalse(version.exitCode() == NO_SUCH_PROGRAM, "no " + language.program + " on the PATH");
            }
        }
        cluster.start();
    }

    @AfterAll
    void endNode() {
        cluster.close();
    }

    @Test
    void eachLeavesASilentNodeAndHandsTheLeadOver() throws IOException {
        try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            var endpoints = "http://127.0.0.1:" + silent.getLocalPort() + "," + cluster.node(1).url();
            try (var python = start(Language.PYTHON, "both", endpoints)) {
                long first = firstToken(python);
                try (var node = start(Language.NODE, "both", endpoints)) {
                    awaitCandidates("both", 2);
                    assertThat(tokens(node)).isEmpty();

                    python.terminate();
                    assertThat(python.exitCode()).as(python.said()).isZero();
                    assertThat(candidates("both")).isOne();
                    assertThat(firstToken(node)).isGreaterThan(first);

                    node.terminate();
                    assertThat(node.exitCode()).as(node.said()).isZero();
                    assertThat(candidates("both")).isZero();
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void itRenewsItsLeadStopsByItsOwnClockAndTakesOverFromTheDead(Language language) {
        var node = cluster.node(1);
        try (var one = start(language, language.program, node.url())) {
            long first = firstToken(one);
            Await.until("outlives its TTL", PATIENCE, () -> tokens(one).size() > (TTL_SECONDS + 2) * STEPS_A_SECOND);
            assertThat(tokens(one)).containsOnly(first);

            node.pause();
            try {
                Await.until("stops without an answer", PATIENCE, () -> !works(one));
            } finally {
                node.resume();
            }
            Await.until("works again", PATIENCE, () -> works(one));
            var ended = node.get("/v1/elections/" + language.program).json().path("leader").path("session").asString();
            node.delete("/v1/sessions/" + ended);
            Await.until("leads in a new session", PATIENCE, () -> tokens(one).getLast() > first);

            try (var two = start(language, language.program, node.url())) {
                awaitCandidates(language.program, 2);
                one.kill();
                assertThat(firstToken(two)).isGreaterThan(tokens(one).getLast());
            }
        }
    }

    private static Verb start(Language language, String election, String endpoints) {
        return Verb.start(language.program, List.of(
                "env", "SYNOD_ENDPOINTS=" + endpoints, "ELECTION=" + election, "TTL_SECONDS=" + TTL_SECONDS,
                language.program, language.file.toString()));
    }

    private int candidates(String election) {
        return cluster.node(1).get("/v1/elections/" + election).json().path("candidates").size();
    }

    private void awaitCandidates(String election, int count) {
        Await.until(count + " candidates", PATIENCE, () -> candidates(election) == count);
    }

    private static long firstToken(Verb worker) {
        Await.until("works", PATIENCE, () -> !tokens(worker).isEmpty());
        return tokens(worker).getFirst();
    }

    private static boolean works(Verb worker) {
        var said = worker.said();
        return said.lastIndexOf(WORKING) > said.lastIndexOf("standing by");
    }

    private static List<Long> tokens(Verb worker) {
        return worker.said().lines()
                .filter(line -> line.startsWith(WORKING))
                .map(line -> Long.valueOf(line.substring(WORKING.length())))
                .toList();
    }
}
