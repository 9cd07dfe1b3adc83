package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.sharedlog.LogStore;
import dev.synod.sharedlog.LogStore.NewRow;
import dev.synod.sharedlog.LogStore.Row;
import dev.synod.sharedlog.LogStore.RowId;
import dev.synod.sharedlog.LogStore.StoredSnapshot;
import dev.synod.sharedlog.LogStoreException;
import dev.synod.sharedlog.jdbc.JdbcLogStore;
import dev.synod.sharedlog.jdbc.UnusableDatabaseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import liquibase.integration.spring.SpringLiquibase;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What the log's store must do in each database. */
@Timeout(120)
abstract class LogStoreContract {

    private static final byte[] ENTRIES = {1, 0, -1};

    String url = "";
    JdbcLogStore store = Databases.store(url);

    abstract String emptyDatabase() throws Exception;

    FluentConfiguration flyway() {
        return Flyway.configure().dataSource(new DriverManagerDataSource(url));
    }

    @BeforeEach
    void connect() throws Exception {
        url = emptyDatabase();
        store = Databases.store(url);
    }

    @AfterEach
    void disconnect() {
        store.close();
    }

    static List<Row> append(LogStore store, RowId seen) {
        return store.append(new NewRow(ThreadLocalRandom.current().nextLong(), seen, 7, ENTRIES), 1_000);
    }

    private List<RowId> appended(int rows) {
        store.createTables();
        var ids = new ArrayList<>(List.of(RowId.ORIGIN));
        while (ids.size() <= rows) {
            ids.add(append(store, ids.getLast()).getLast().id());
        }
        return ids;
    }

    private List<Long> numbers() {
        return store.read(0, 10_000).stream().map(row -> row.id().number()).toList();
    }

    @Test
    void aRowHasWhatWasAppendedAndTheDatabasesTime() {
        store.createTables();
        store.check();

        var rows = store.append(new NewRow(Long.MIN_VALUE, RowId.ORIGIN, Long.MAX_VALUE, ENTRIES), 10);

        assertThat(rows).extracting(Row::id).containsExactly(RowId.ORIGIN, new RowId(1, Long.MIN_VALUE));
        assertThat(rows.getLast().entries()).isEqualTo(ENTRIES);
        assertThat(rows.getLast().digest()).isEqualTo(Long.MAX_VALUE);
        assertThat(rows.getLast().seen()).isZero();
        assertThat(Instant.ofEpochMilli(rows.getLast().at() / 1_000))
                .isBetween(Instant.now().minusSeconds(120), Instant.now().plusSeconds(120));
        assertThat(store.read(0, 1)).hasSize(1);
    }

    @Test
    void nothingIsAppendedAfterARowThatTheLogLacks() {
        var last = appended(1).getLast();

        append(store, new RowId(1, last.mark() + 1));
        append(store, new RowId(2, last.mark()));
        append(store, RowId.ORIGIN);

        assertThat(numbers()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void writersThatBeginTogetherSeeOneOrderWithoutGaps() throws Exception {
        writeTogether();
    }

    void writeTogether() throws Exception {
        int writers = 4;
        long each = 40;
        Callable<Boolean> writer = () -> {
            try (var own = Databases.store(url)) {
                own.createTables();
                var seen = RowId.ORIGIN;
                for (int i = 0; i < each; i++) {
                    var rows = append(own, seen);
                    assertThat(rows.getFirst().id()).isEqualTo(seen);
                    assertThat(rows.getLast().id().number()).isEqualTo(seen.number() + rows.size() - 1);
                    seen = rows.getLast().id();
                }
                return true;
            }
        };

        try (var threads = Executors.newFixedThreadPool(writers)) {
            for (var written : threads.invokeAll(Collections.nCopies(writers, writer))) {
                assertThat(written.get()).isTrue();
            }
        }

        assertThat(numbers()).isEqualTo(LongStream.rangeClosed(0, writers * each).boxed().toList());
    }

    @Test
    void aSnapshotIsStoredOnceAndOnlyForARowOfTheLog() {
        var ids = appended(2);
        var state = new byte[3 << 20];
        new Random(1).nextBytes(state);
        assertThat(store.newestSnapshot()).isEmpty();

        store.store(new StoredSnapshot(ids.get(1), state));
        store.store(new StoredSnapshot(ids.get(1), ENTRIES));
        store.store(new StoredSnapshot(new RowId(2, ids.get(2).mark() + 1), ENTRIES));

        var newest = store.newestSnapshot().orElseThrow();
        assertThat(newest.through()).isEqualTo(ids.get(1));
        assertThat(newest.state()).isEqualTo(state);
    }

    @Test
    void truncationKeepsTwoSnapshotsAndYoungRows() {
        var ids = appended(6);
        store.store(new StoredSnapshot(ids.get(2), ENTRIES));
        store.truncate(Duration.ZERO);
        assertThat(numbers()).hasSize(7);
        store.store(new StoredSnapshot(ids.get(4), ENTRIES));
        store.store(new StoredSnapshot(ids.get(6), ENTRIES));

        store.truncate(Duration.ofHours(1));
        assertThat(numbers()).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        store.truncate(Duration.ZERO);
        store.createTables();
        append(store, ids.get(3));

        assertThat(numbers()).containsExactly(4L, 5L, 6L);
        assertThat(Databases.jdbc(url).queryForList("select n from synod_snapshot order by n", Long.class))
                .containsExactly(4L, 6L);
        assertThat(append(store, ids.get(6)).getLast().id().number()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"head log snapshot", "log snapshot head", "snapshot log", "head"})
    void emptiedTablesWorkAgainAfterEachStepOfTheCleaner(String order) {
        appended(2);

        for (var table : order.split(" ", -1)) {
            Databases.jdbc(url).execute("truncate table synod_" + table);
            store.check();
            append(store, store.read(0, 100).getLast().id());
            var last = store.read(0, 100).getLast().id();

            assertThat(append(store, last)).hasSize(2);
            assertThat(numbers()).isEqualTo(LongStream.rangeClosed(0, last.number() + 1).boxed().toList());
        }
    }

    @Test
    void missingTablesAreNamedWithTheRemedy() {
        assertThatThrownBy(store::check).isInstanceOfSatisfying(UnusableDatabaseException.class, unusable -> {
            assertThat(unusable.lacksTable()).isTrue();
            assertThat(unusable.getMessage()).containsIgnoringCase("synod_log").hasLineCount(1);
        });
        assertThatThrownBy(() -> append(store, RowId.ORIGIN))
                .hasMessageContaining("synod.client.database.initialize=always")
                .isInstanceOfSatisfying(
                        LogStoreException.class, failed -> assertThat(failed.mayHaveAppended()).isFalse());
    }

    @Test
    void flywayCreatesAllTablesFromTheJar() {
        var location = "classpath:dev/synod/flyway/" + DatabaseDriver.fromJdbcUrl(url).getId();

        flyway().locations(location).load().migrate();

        hasAllTables();
    }

    @Test
    void flywaysCallbackCreatesAllTablesAlsoInInstancesThatStartTogether() {
        var location = "classpath:dev/synod/flyway/callback/" + DatabaseDriver.fromJdbcUrl(url).getId();
        var settings = flyway();
        settings.load().migrate();

        for (int start = 0; start < 3; start++) {
            Stream.generate(() -> Flyway.configure().configuration(settings).locations(location).load())
                    .limit(4)
                    .map(one -> CompletableFuture.runAsync(one::migrate, Thread.ofVirtual()::start))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        hasAllTables();
    }

    @Test
    void liquibaseCreatesAllTablesFromTheJar() throws Exception {
        var liquibase = new SpringLiquibase();
        liquibase.setDataSource(new DriverManagerDataSource(url));
        liquibase.setResourceLoader(new DefaultResourceLoader());
        liquibase.setChangeLog("classpath:dev/synod/liquibase/changelog.xml");
        liquibase.setAnalyticsEnabled(false);

        liquibase.afterPropertiesSet();

        hasAllTables();
    }

    private void hasAllTables() {
        store.check();
        assertThat(store.read(0, 10)).hasSize(1); // as each instance does before it appends
        assertThat(append(store, RowId.ORIGIN)).hasSize(2);
        for (var table : List.of("fence", "firing", "cursor", "outbox", "outbox_topic")) {
            assertThat(Databases.jdbc(url).queryForList("select * from synod_" + table)).isEmpty();
        }
    }
}
