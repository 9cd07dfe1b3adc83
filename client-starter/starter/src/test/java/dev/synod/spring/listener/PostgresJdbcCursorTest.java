package dev.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spring.fence.Postgres;
import dev.synod.spring.listener.CausalCursor.Reader;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/** Cursors in PostgreSQL. */
class PostgresJdbcCursorTest extends JdbcCursorContract {

    @Override
    DataSource database() {
        return Postgres.shared();
    }

    /** After a failed statement, PostgreSQL refuses all others of the transaction, also that of the cursor. */
    @Test
    void workThatHasCaughtTheFailureOfAStatementHasFailed() {
        var database = database();
        var cursor = cursor(database, database);
        var reader = new Reader("orders", "listener-" + UUID.randomUUID(), 7);
        Runnable work = () -> assertThatThrownBy(() -> new JdbcTemplate(database).execute("select 1 / 0"))
                .isInstanceOf(DataAccessException.class);
        cursor.begin(reader, 0);

        assertThatThrownBy(() -> cursor.move(reader, 1, work)).isInstanceOf(DeliveryException.class);
    }
}
