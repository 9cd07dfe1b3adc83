package dev.synod.server.journal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.paxos.NodeId;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.jpa.DatabaseSettings.OnFailover;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal's database becomes a standby, and is promoted. */
@Order(1) // takes long
class FailoverTest {

    @TempDir
    Path data;

    @Test
    void aNodeStartsAfterAPromotionOnlyIfAnOperatorAllowsIt() throws IOException {
        withDatabase(rows -> {
            try (var journal = rows.opened()) {
                Rows.write(journal, 1, 3);
            }
        });
        withDatabase(rows -> assertThat(rows.remembered()).as("after a restart").hasSize(3));

        afterPromotion(rows -> {
            var remedy = "update synod_journal_timeline set timeline = 2 where timeline = 1";
            for (int start = 0; start < 2; start++) {
                assertThatThrownBy(rows::remembered)
                        .isInstanceOf(JournalRefusedException.class)
                        .hasMessageContainingAll("had a failover", remedy);
            }
            JpaJournal.open(rows.postgres().settings(), new Identity(rows.cluster(), new NodeId(4))).close();
            rows.postgres().execute(remedy);
            assertThat(rows.remembered()).isEqualTo(Rows.promises(1, 3));
        });

        afterPromotion(rows -> {
            var usual = rows.postgres().settings();
            var trusting = new DatabaseSettings(usual.url(), usual.username(), usual.password(), OnFailover.CONTINUE);
            JpaJournal.open(trusting, rows.identity()).close();
            assertThat(rows.remembered()).isEqualTo(Rows.promises(1, 3));
        });
    }

    @Test
    void aDatabaseThatHidesItsTimelineCanHoldAJournal() {
        Postgres.shared().execute("create role tenant login", "create database hosted owner tenant");
        var hosted = Postgres.shared().at("/hosted");
        var settings = new DatabaseSettings(hosted.url(), Optional.of("tenant"), Optional.empty());

        JpaJournal.open(settings, new Identity("told", new NodeId(1))).close();
        hosted.execute("revoke execute on function pg_current_wal_lsn from public");
        JpaJournal.open(settings, new Identity("hidden", new NodeId(1))).close();

        assertThat(hosted.ask("select cluster from synod_journal_timeline")).containsExactly("told");
    }

    private void afterPromotion(Consumer<Rows> work) throws IOException {
        Files.createFile(data.resolve("standby.signal"));
        withDatabase(rows -> {
            assertThat(rows.postgres().ask("select pg_promote()")).containsExactly("t");
            work.accept(rows);
        });
    }

    private void withDatabase(Consumer<Rows> work) {
        var postgres = Postgres.startIn(data);
        try {
            work.accept(new Rows(postgres, "test"));
        } finally {
            postgres.stop();
        }
    }
}
