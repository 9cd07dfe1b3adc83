package dev.synod.spring.database;

import static dev.synod.spring.database.Databases.number;
import static dev.synod.spring.database.Starts.ALONE;
import static dev.synod.spring.database.Starts.locks;
import static dev.synod.spring.database.Starts.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.client.SynodSession;
import dev.synod.sharedlog.LogStore.NewRow;
import dev.synod.sharedlog.LogStore.StoredSnapshot;
import dev.synod.spring.database.Branch.Audit;
import dev.synod.spring.database.Branch.Reports;
import dev.synod.spring.database.Branch.Teller;
import dev.synod.testreport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens if somebody empties the tables, or a row is missing or unreadable? */
@Timeout(180)
class DamagedLogTest {

    private static final byte[] NONSENSE = {1, 0x63};

    private final Path directory;

    DamagedLogTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private String database(String product) {
        return product.equals("h2") ? Databases.h2(directory) : Databases.postgres();
    }

    private static void emptyAllTables(String url) {
        for (var table : "cursor fence firing head log outbox outbox_topic snapshot".split(" ", -1)) {
            Databases.jdbc(url).execute("truncate table synod_" + table);
        }
    }

    /** Runs the statements with which a message ends. */
    private static void follow(String url, String message) {
        Databases.jdbc(url).execute(message.replaceAll(".*run: |\\. Then start.*", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgres"})
    void afterACleanerTheNextCallWorksWithALargerToken(String product) {
        var url = database(product);
        var books = Branch.books(url);
        List<Class<?>> parts = List.of(Teller.class, Reports.class, Audit.class);
        try (var branch = Branch.start(url, parts, ALONE, "synod.client.listener.cursor=database")) {
            for (int round = 1; round <= 3; round++) {
                long balance = branch.bean(Teller.class).credit().balance();
                long reports = number(books, "select count(*) from report");
                Await.eventually("it hears", () -> number(books, "select max(balance) from heard") == balance);
                Await.eventually("its job runs", () -> number(books, "select count(*) from report") > reports);

                emptyAllTables(url);
            }
            branch.bean(Teller.class).credit();
        }

        assertThat(books.queryForList("select token from credit order by balance", Long.class))
                .hasSize(4)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void anotherInstanceLosesItsLockAndTheLogKeepsItsLevel() {
        var url = Databases.postgres();
        locks(url, "synod.client.database.level=12");
        try (var one = Branch.start(url, List.of());
                var other = Branch.start(url, List.of());
                var old = one.locks().acquire("door", Duration.ZERO)) {
            emptyAllTables(url);

            try (var next = other.locks().acquire("door", Duration.ofSeconds(30))) {
                Await.eventually("the old lock is lost", () -> !old.isValid());
                assertThat(next.fencingToken()).isGreaterThan(old.fencingToken());
            }
            Await.eventually("it has a session", () -> one.bean(SynodSession.class).session().isPresent());
            locks(one);
            assertThat(Databases.level(url)).isEqualTo(12);
        }
    }

    @Test
    void anEmptiedLogStartsWithoutTheRightToCreateTables() {
        var url = Databases.postgres();
        locks(url);

        emptyAllTables(url);

        locks(url, "synod.client.database.initialize=never");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgres"})
    void aRowThatCannotBeAppliedIsNamedWithAWayOutThatWorks(String product) {
        var url = database(product);
        String named;
        try (var branch = Branch.start(url, List.of(), ALONE);
                var store = Databases.store(url)) {
            var last = store.read(0, 1_000).getLast();
            store.append(new NewRow(1, last.id(), last.digest(), NONSENSE), 1);
            named = "row " + number(Databases.jdbc(url), "select n from synod_log where mark = 1") + " of synod_log";

            Await.eventually("it has stopped", () -> branch.bean(SynodSession.class).lastFailure().contains(named));
            assertThatThrownBy(() -> locks(branch)).hasMessageContaining(named);
        }

        follow(url, refusal(url, ALONE).contains(named).actual());

        locks(url, ALONE);
    }

    @Test
    void aMissingRowOrAnUnreadableSnapshotStopsTheStart() {
        var url = Databases.postgres();
        locks(url);
        try (var store = Databases.store(url)) {
            store.store(new StoredSnapshot(store.read(2, 1).getFirst().id(), NONSENSE));
        }

        follow(url, refusal(url).contains("row 2 of synod_snapshot").actual());
        locks(url);

        Databases.jdbc(url).execute("delete from synod_log where n = 3");
        refusal(url).contains("lacks row 2 or the next one", "empty all three");
    }
}
