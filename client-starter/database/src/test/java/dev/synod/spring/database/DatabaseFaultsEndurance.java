package dev.synod.spring.database;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** As {@link DatabaseFaultsIT}, with 200 faults. */
class DatabaseFaultsEndurance {

    @Test
    void theBooksAreRightAfterManyKillsAndPauses() throws IOException {
        BranchFaults.run("endurance", Integer.getInteger("endure.kills", 200));
    }
}
