package dev.synod.embedded.outbox;

import dev.synod.spring.fence.Postgres;

/** The outbox in Postgres. */
class PostgresOutboxTest extends OutboxContract {

    @Override
    String url() {
        return Postgres.url() + "?user=postgres&password=postgres";
    }
}
