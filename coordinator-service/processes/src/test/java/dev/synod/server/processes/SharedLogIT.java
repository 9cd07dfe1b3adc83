package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.Answer;
import dev.synod.server.journal.jpa.Postgres;
import dev.synod.sharedlog.ReplicaListener;
import dev.synod.sharedlog.ReplicaLoop;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.testreport.Ports;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server and the command line on the database of an application that has no cluster. */
@Timeout(300)
@Tag("long")
class SharedLogIT {

    private static final Duration WITHIN = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private final String schema = "shop_" + UUID.randomUUID().toString().replace("-", "");
    private final String url = Postgres.shared().url().split("\\?", 2)[0]
            + "?user=postgres&password=postgres&currentSchema=" + schema;

    private JdbcLogStore store() {
        return new JdbcLogStore(new LogDatabase(() -> DriverManager.getConnection(url), Optional.empty(), WITHIN));
    }

    private void createTables() throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement();
                var store = store()) {
            statement.execute("create schema " + schema);
            store.createTables();
        }
    }

    private InstanceProcess server(String... more) {
        int port = Ports.free();
        var settings = new ArrayList<>(List.of("--database", url, "--server.port=" + port));
        settings.addAll(List.of(more));
        return new InstanceProcess(directory.resolve(port + ".log"), port, settings).start();
    }

    private static String said(int exitCode, String... arguments) {
        try (var verb = Verb.run(arguments)) {
            assertThat(verb.exitCode()).as(verb.said()).isEqualTo(exitCode);
            return verb.said();
        }
    }

    @Test
    void aWorkerSharesTheApplicationsLocksUntilTheLogIsSealed() throws Exception {
        createTables();
        try (var application = ReplicaLoop.start(ReplicaSettings.STANDARD, this::store, ReplicaListener.NONE);
                var server = server().awaitReady(ClusterOfProcesses.START)) {
            var at = "--url=" + server.url();
            long token = server.put("/v1/locks/ledger/holds/a1", "{\"ttl\":\"10m\"}").number("fencingToken");

            var seen = application.replica().read(state -> state.tokensOfHolders(new LockName("ledger")), WITHIN);
            assertThat(((Answer.Done<List<FencingToken>>) seen.get()).value()).containsExactly(new FencingToken(token));
            assertThat(server.statusOf("/")).isEqualTo(200);
            assertThat(said(0, "why", "lock", "ledger", at)).contains("as hold a1 with fencing token " + token);
            assertThat(said(0, "doctor", at)).contains("reads the log in jdbc:postgresql:", "All is well");
            assertThat(said(0, "status", at)).contains(": ready").doesNotContain("president", "user=");
            assertThat(server.post("/v1/cluster/members", "{\"id\":2,\"address\":\"localhost:7172\"}").body())
                    .contains("serves a database");

            var first = directory.resolve("first");
            var second = directory.resolve("second");
            var session = server.post("/v1/sessions", "{\"process\":\"shop\",\"ttl\":\"10m\"}").text("id");
            var claim = "{\"session\":\"" + session + "\",\"runner\":\"r\"}";
            server.put("/v1/jobs/close/runs/2026-01-01T00:00:00Z", claim);
            assertThat(said(1, "snapshot", "--database", url, "--seal", first.toString()))
                    .contains("not sealed", "close is running");
            assertThat(server.delete("/v1/sessions/" + session).status()).isEqualTo(204);

            assertThat(said(0, "snapshot", "--database", url, "--seal", first.toString())).contains("is sealed");
            said(0, "snapshot", "--database", url, second.toString());

            assertThat(second).hasSameBinaryContentAs(first);
            assertThat(server.put("/v1/locks/other/holds/a1", "{\"ttl\":\"10m\"}").problem()).isEqualTo("not-serving");
            assertThat(server.isReady()).isFalse();
            assertThat(said(1, "doctor", at)).contains("sealed");
        }
    }

    @Test
    void theMissedFiringsOfAJobAreShownWhileNoApplicationRuns() throws Exception {
        createTables();
        try (var server = server().awaitReady(ClusterOfProcesses.START)) {
            MissedJobIT.showsMissedFirings(server);
        }
    }

    @Test
    void mistakesAreRefusedWithTheRemedyAndSealNothing() throws Exception {
        assertRefused(server(), "lacks Synod's tables");
        assertRefused(server("--synod.node.role=observer"), "synod.node.role is a setting of a cluster's nodes");
        assertThat(said(2, "server", "--database", "")).contains("--database needs a JDBC URL");
        var file = directory.resolve("backup").toString();
        assertThat(said(2, "snapshot", "--seal", file)).contains("--seal needs --database");
        assertThat(said(1, "snapshot", "--database=postgres://ada:secret@localhost/shop", file))
                .contains("jdbc:postgresql://host")
                .doesNotContain("secret");
        createTables();
        assertThat(said(1, "snapshot", "--database", url, "--seal", file)).contains("no application has used");
        assertThat(said(1, "snapshot", "--database", url, "--seal", file + "/below")).contains("is not sealed");
    }

    private static void assertRefused(InstanceProcess server, String sentence) {
        try (server) {
            assertThat(server.exitCode(ClusterOfProcesses.START)).isEqualTo(78);
            assertThat(server.output().lines()).singleElement().asString().contains(sentence);
        }
    }
}
