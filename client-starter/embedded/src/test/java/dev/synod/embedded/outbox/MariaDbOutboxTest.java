package dev.synod.embedded.outbox;

import dev.synod.spring.fence.MariaDb;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** The outbox in MariaDb. */
@ExtendWith(MariaDb.class)
@Tag("long")
@Tag("headline")
class MariaDbOutboxTest extends OutboxContract {

    @Override
    String url() {
        return MariaDb.url();
    }
}
