package dev.synod.spring.database;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The same as with a database, over REST with three nodes. */
@Tag("long")
class ClusterJobsIT extends OperatedJobsContract {

    private static final ThreeNodes NODES = new ThreeNodes();

    @BeforeAll
    static void startNodes(@TempDir Path directory) throws IOException {
        NODES.start("jobs", directory);
    }

    @AfterAll
    static void stopNodes() {
        NODES.close();
    }

    @Override
    String[] settings() {
        return new String[] {"synod.client.mode=sidecar", NODES.endpoints(), "synod.client.fence.initialize=always"};
    }
}
