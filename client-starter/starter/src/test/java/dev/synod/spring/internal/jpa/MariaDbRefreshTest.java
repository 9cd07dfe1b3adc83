package dev.synod.spring.internal.jpa;

import dev.synod.spring.fence.MariaDb;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(MariaDb.class)
@Tag("long")
class MariaDbRefreshTest extends RefreshContract {

    @Override
    String[] database() {
        return new String[] {"spring.datasource.url=" + MariaDb.url().replace("/shop?", "/bank?")};
    }
}
