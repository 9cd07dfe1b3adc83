package dev.synod.spring.database;

import org.junit.jupiter.api.Tag;

@Tag("long")
class DatabaseJobsTest extends OperatedJobsContract {

    @Override
    String[] settings() {
        return new String[] {"synod.client.mode=database", "synod.client.fence.initialize=always"};
    }
}
