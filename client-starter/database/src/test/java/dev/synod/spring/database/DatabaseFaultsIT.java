package dev.synod.spring.database;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Never two holders by token, no lost update or event, and no firing twice, while processes die and pause. */
@Tag("long")
@Tag("headline")
class DatabaseFaultsIT {

    @Test
    void theBooksAreRightAfterKillsAndPauses() throws IOException {
        BranchFaults.run("faults", 10);
    }
}
