package dev.synod.spring.database;

import dev.synod.spring.fence.MariaDb;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(MariaDb.class)
@Tag("long")
class MariaDbDatabaseModeTest extends DatabaseModeContract {

    @BeforeAll
    static void openBranches(TestInfo test) {
        open(test, Databases.mariaDb());
    }
}
