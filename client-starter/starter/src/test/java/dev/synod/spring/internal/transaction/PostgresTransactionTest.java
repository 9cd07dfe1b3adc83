package dev.synod.spring.internal.transaction;

import dev.synod.spring.fence.Postgres;

/** Locks and transactions in PostgreSQL. */
class PostgresTransactionTest extends TransactionContract {

    @Override
    String[] database() {
        return new String[] {
            "spring.datasource.url=" + Postgres.url(),
            "spring.datasource.username=postgres",
            "spring.datasource.password=postgres"
        };
    }
}
