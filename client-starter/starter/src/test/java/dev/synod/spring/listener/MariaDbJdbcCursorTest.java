package dev.synod.spring.listener;

import dev.synod.spring.fence.MariaDb;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Cursors in MariaDB. */
@ExtendWith(MariaDb.class)
@Tag("long")
class MariaDbJdbcCursorTest extends JdbcCursorContract {

    @Override
    DataSource database() {
        return MariaDb.shared();
    }
}
