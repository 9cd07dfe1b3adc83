package dev.synod.spring.database;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class H2DatabaseModeTest extends DatabaseModeContract {

    @BeforeAll
    static void openBranches(TestInfo test, @TempDir Path directory) {
        open(test, Databases.h2(directory));
    }
}
