package dev.synod.spring.internal.transaction;

import dev.synod.spring.fence.MariaDb;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Locks and transactions in MariaDB. */
@ExtendWith(MariaDb.class)
@Tag("long")
class MariaDbTransactionTest extends TransactionContract {

    @Override
    String[] database() {
        return new String[] {"spring.datasource.url=" + MariaDb.url()};
    }
}
