package dev.synod.spring.database;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInfo;

class PostgresDatabaseModeTest extends DatabaseModeContract {

    @BeforeAll
    static void openBranches(TestInfo test) {
        open(test, Databases.postgres());
    }
}
