package dev.synod.spring.fence;

import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Guard rows in MariaDB. */
@ExtendWith(MariaDb.class)
@Tag("long")
@Tag("headline")
class MariaDbGuardRowTest extends GuardRowContract {

    @Override
    DataSource database() {
        return MariaDb.shared();
    }

    @Override
    List<String> soonTired() {
        return List.of("set innodb_lock_wait_timeout = 1");
    }

    /** Here, the first statement inserts the row. */
    @Override
    int statementsBeforeInsert() {
        return 0;
    }
}
