package dev.synod.spring.database;

import org.junit.jupiter.api.BeforeAll;

class PostgresDatabaseModeTest extends DatabaseModeContract {

    @BeforeAll
    static void openBranches() {
        open(Databases.postgres());
    }
}
