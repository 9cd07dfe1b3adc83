package dev.synod.server.journal.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Effect;
import dev.synod.paxos.Effect.Persist;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.database.RowStore;
import dev.synod.server.database.Schema;
import dev.synod.server.journal.Identity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PgBouncer in transaction mode gives each transaction any session, and gives that session to others afterwards. */
class JournalBehindPoolerTest {

    private static final Identity IDENTITY = new Identity("pooled", new NodeId(2));

    @TempDir
    private Path directory;

    private static DatabaseSettings settings(String url) {
        return new DatabaseSettings(url, Optional.of("postgres"), Optional.empty());
    }

    @Test
    void votesAreKeptAndNothingStaysInTheSessions() throws Exception {
        try (var pooler = Postgres.shared().pooled(directory, "pooled_journal")) {
            var written = new ArrayList<Persist>();
            for (int start = 1; start <= 2; start++) {
                try (var journal = JpaJournal.open(settings(pooler.url()), IDENTITY)) {
                    var read = new ArrayList<Persist>();
                    journal.replay(read::add);
                    assertThat(read).isEqualTo(written);
                    for (int vote = 0; vote < 15; vote++) {
                        var slot = new Slot(written.size() + 1);
                        written.add(new Effect.Voted(new Ballot(1, IDENTITY.node()), slot, List.of(new Decree.NoOp())));
                        journal.append(written.getLast());
                        assertThat(journal.sync()).isTrue();
                    }
                }
            }

            assertThat(pooler.leftovers()).isEmpty();
        }
    }

    @Test
    void transactionsHaveTheSameSettingsAsWithoutIt() throws Exception {
        assertSettingsHold(Postgres.shared().url());
        try (var pooler = Postgres.shared().pooled(directory, "pooled_settings")) {
            assertSettingsHold(pooler.url());
        }
    }

    private static void assertSettingsHold(String url) {
        var pool = JournalConnections.pool(settings(url), "test");
        var first = JournalConnections.TIMEOUTS.applyTo(pool);
        var schema = new Schema("none", List.of(), 1, Schema.Reads.AS_IT_WAS);
        try (var rows = RowStore.open(new HikariDataSource(pool), schema, first)) {
            Supplier<Object> now = () -> rows.entities()
                    .createNativeQuery("""
                            select concat_ws(' ', current_setting('lock_timeout'),
                                current_setting('transaction_isolation'), current_setting('transaction_read_only'))""")
                    .getSingleResult();

            assertThat(rows.read(now)).isEqualTo("20s repeatable read on");
            assertThat(rows.write(now)).isEqualTo("20s read committed off");
        }
    }
}
