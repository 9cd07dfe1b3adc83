package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.FirstPositions;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.event.Event;
import dev.synod.client.Events;
import dev.synod.client.Events.Publication;
import dev.synod.spring.internal.jdbc.TableInitializer;
import dev.synod.spring.jdbc.TableSchema;
import dev.synod.spring.listener.CausalCursor.Reader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What a cursor in a database keeps, and whom it obeys. */
abstract class JdbcCursorContract {

    private final DataSource database = database();
    private final JdbcTemplate jdbc = new JdbcTemplate(database);
    private final JdbcCursor cursor = cursor(database, database);
    private final String name = "listener-" + UUID.randomUUID();

    abstract DataSource database();

    @BeforeEach
    void tables() throws Exception {
        new TableInitializer(database, DatabaseInitializationMode.ALWAYS, "listener").afterPropertiesSet();
        jdbc.execute("create table if not exists done (name varchar(200), sequence bigint)");
    }

    static JdbcCursor cursor(DataSource database, DataSource ofTransactions) {
        var cursor = new JdbcCursor(
                database, TableSchema.DEFAULT, new JdbcTransactionManager(ofTransactions), new Topics(0));
        cursor.setCluster(FirstPositions.ONE);
        return cursor;
    }

    private record Topics(long length) implements Events {
        @Override
        public Event publish(String topic, Publication publication) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Event publish(String topic, Publication publication, String idempotencyKey) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Event> after(String topic, long sequence, Duration wait) {
            var stamp = new CausalStamp("app", new LamportClock(1), VectorClock.EMPTY.tick("app"));
            return LongStream.rangeClosed(sequence + 1, length)
                    .mapToObj(at -> new Event(
                            "app:1", topic, at, "a", Optional.empty(), 7, 100 * at, List.of(), stamp, Instant.MIN))
                    .toList();
        }
    }

    private Reader reader(long token) {
        return new Reader("orders", name, token);
    }

    private void work(long sequence) {
        jdbc.update("insert into done (name, sequence) values (?, ?)", name, sequence);
    }

    private List<Long> done() {
        return jdbc.query(
                "select sequence from done where name = ? order by sequence",
                (row, number) -> row.getLong(1),
                name);
    }

    @Test
    void topicsAndNamesThatDifferInCaseHaveCursorsOfTheirOwn() {
        cursor.take(reader(7));
        cursor.begin(reader(7), 3);

        assertThat(cursor.take(new Reader("ORDERS", name, 8))).isEmpty();
        assertThat(cursor.take(new Reader("orders", name.toUpperCase(Locale.ROOT), 8))).isEmpty();
    }

    @Test
    void goesOnAfterWhatWasPassed() {
        assertThat(cursor.take(reader(7))).isEmpty();
        cursor.begin(reader(7), 3);
        cursor.move(reader(7), 4, () -> work(4));

        assertThat(cursor.take(reader(7))).hasValue(4);
        assertThat(cursor.take(reader(9))).hasValue(4);
        assertThat(done()).containsExactly(4L);
    }

    @Test
    void obeysTheLargestTokenAlone() {
        cursor.begin(reader(7), 0);
        cursor.take(reader(9));

        assertThatThrownBy(() -> cursor.take(reader(7))).isInstanceOf(StaleReaderException.class);
        assertThatThrownBy(() -> cursor.move(reader(7), 1, () -> work(1))).isInstanceOf(StaleReaderException.class);

        assertThat(done()).isEmpty();
        assertThat(cursor.take(reader(9))).hasValue(0);
    }

    @Test
    void whoIsOvertakenInItsWorkKeepsNobodyWaitingAndNothing() {
        cursor.begin(reader(7), 0);

        assertThatThrownBy(() -> cursor.move(reader(7), 1, () -> {
                    work(1);
                    var next = cursor(database, database);
                    assertThat(next.take(reader(9))).hasValue(0);
                }))
                .isInstanceOf(StaleReaderException.class);

        cursor.move(reader(9), 1, () -> work(1));
        assertThat(done()).containsExactly(1L);
    }

    @Test
    void whatHasBeenPassedIsNotPassedAgain() {
        cursor.begin(reader(7), 0);
        cursor.move(reader(7), 1, () -> work(1));

        assertThatThrownBy(() -> cursor.move(reader(7), 1, () -> work(1))).isInstanceOf(CursorChangedException.class);

        assertThat(done()).containsExactly(1L);
    }

    @Test
    void workThatFailsLeavesTheCursor() {
        cursor.begin(reader(7), 0);

        assertThatThrownBy(() -> cursor.move(reader(7), 1, () -> {
                    work(1);
                    throw new DeliveryException("failed", new IllegalStateException());
                }))
                .isInstanceOf(DeliveryException.class);

        assertThat(done()).isEmpty();
        assertThat(cursor.take(reader(7))).hasValue(0);
    }

    @Test
    void aTransactionThatTheWorkHasSpoiledIsTheWorksFailure() {
        cursor.begin(reader(7), 0);

        assertThatThrownBy(() -> cursor.move(reader(7), 1, () -> {
                    throw new DataIntegrityViolationException("late");
                }))
                .isInstanceOf(DeliveryException.class);
    }

    /** Bean Validation and listeners of the phase BEFORE_COMMIT refuse the work only when it commits. */
    @Test
    void workThatIsRefusedAtTheCommitHasFailed() {
        var validation = new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                throw new IllegalArgumentException("the amount is negative");
            }
        };
        cursor.begin(reader(7), 0);

        assertThatThrownBy(() -> cursor.move(
                        reader(7), 1, () -> TransactionSynchronizationManager.registerSynchronization(validation)))
                .isInstanceOf(DeliveryException.class)
                .hasRootCauseMessage("the amount is negative");

        assertThat(cursor.take(reader(7))).hasValue(0);
    }

    @Test
    void aFailureAfterTheCommitPromisesNoOtherDelivery() {
        var late = new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                throw new DataIntegrityViolationException("in another transaction");
            }
        };
        cursor.begin(reader(7), 0);

        assertThatThrownBy(() -> cursor.move(
                        reader(7), 1, () -> TransactionSynchronizationManager.registerSynchronization(late)))
                .isInstanceOf(DataIntegrityViolationException.class);

        assertThat(cursor.take(reader(7))).hasValue(1);
    }

    @Test
    void anothersTransactionsAreRefused() {
        var other = new DriverManagerDataSource("jdbc:h2:mem:other");
        var apart = cursor(database, other);

        assertThatThrownBy(() -> apart.move(reader(7), 1, () -> work(1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("define a CausalCursor bean");

        assertThat(done()).isEmpty();
    }

    @Test
    void aTableThatIsMissingIsSaid() {
        var empty = new DriverManagerDataSource("jdbc:h2:mem:" + name);
        var homeless = cursor(empty, empty);

        assertThatThrownBy(() -> homeless.take(reader(7)))
                .isInstanceOf(InvalidDataAccessResourceUsageException.class)
                .hasMessageContaining("synod.client.cursor.initialize");
    }

    @Test
    void onlyASkipPassesSeveralEvents() {
        cursor.begin(reader(7), 0);

        assertThatThrownBy(() -> cursor.move(reader(7), 5, () -> work(5))).isInstanceOf(CursorChangedException.class);
        assertThatThrownBy(() -> cursor.skip(reader(6), 4)).isInstanceOf(StaleReaderException.class);
        cursor.skip(reader(7), 4);
        cursor.move(reader(7), 5, () -> work(5));

        assertThat(done()).containsExactly(5L);
    }

    @Test
    void theFirstReaderAfterARestoreGoesBackToTheEndOfTheBackup() {
        var first = reader(509);
        cursor.begin(reader(7), 5);
        cursor.setCluster(FirstPositions.ONE.restoredAt(500));

        assertThat(cursor.take(first)).hasValue(0);
        cursor.move(first, 1, () -> work(1));
        assertThat(cursor.take(reader(520))).hasValue(1);
    }

    @Test
    void aRowThatWasWrittenByHandStaysInARestoredCluster() {
        cursor.begin(reader(0), 5);
        cursor.setCluster(FirstPositions.ONE.restoredAt(500));

        assertThat(cursor.take(reader(509))).hasValue(5);
    }

    /** The topic has ten events, at the positions 100, 200 and so on. The row has passed eight, with token 250. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"260; 0", "550,50; 5", "950,350,50; 3", "950,150,50; 8"})
    void aRowOfAnEarlierClusterSkipsNothing(String firstPositions, long passed) {
        var later = new JdbcCursor(database, TableSchema.DEFAULT, new JdbcTransactionManager(database), new Topics(10));
        later.setCluster(FirstPositions.parse(firstPositions));
        cursor.begin(reader(250), 8);

        assertThat(later.take(reader(2_000))).hasValue(passed);
    }

    @Test
    void aReaderOfTheClusterBeforeDoesNotTakeTheRow() {
        cursor.begin(reader(7), 5);
        cursor.setCluster(FirstPositions.ONE.restoredAt(500));

        assertThatThrownBy(() -> cursor.take(reader(9))).isInstanceOf(StaleReaderException.class);
    }

    @Test
    void aServerThatNamesNoFirstPositionIsRefusedWithTheRemedy() {
        var uninformed =
                new JdbcCursor(database, TableSchema.DEFAULT, new JdbcTransactionManager(database), new Topics(0));

        assertThatThrownBy(() -> uninformed.take(reader(7))).hasMessageContaining("Upgrade the servers");
    }
}
