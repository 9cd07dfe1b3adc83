package dev.synod.spring.database;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class H2DatabaseModeTest extends DatabaseModeContract {

    @BeforeAll
    static void openBranches(@TempDir Path directory) {
        open(Databases.h2(directory));
    }
}
