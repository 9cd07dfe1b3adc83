package dev.synod.spring.fence;

import dev.synod.client.Partition;
import dev.synod.spring.internal.jdbc.Product;
import dev.synod.spring.internal.lease.ThreadLeases;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.Set;

/** How long a statement waits for a row that a paused process may have locked, if other work waits behind it. */
final class RowWait {

    private static final int SECONDS = 2;

    /** The SQL states of a statement that its timeout has ended: in PostgreSQL, and in MySQL and MariaDB. */
    private static final Set<String> CANCELLED = Set.of("57014", "70100");

    private RowWait() {}

    /** H2 would keep the timeout for the whole connection, and ends each wait for a row by itself. */
    static void limit(Statement write) throws SQLException {
        if (Product.of(write.getConnection()) != Product.H2) {
            write.setQueryTimeout(SECONDS);
        }
    }

    /** Only the owner of a key has other work that waits: its other keys. */
    static void limitForKey(Statement write) throws SQLException {
        if (isOfKey()) {
            limit(write);
        }
    }

    static boolean hasEndedForKey(SQLException failed) {
        return isOfKey() && (failed instanceof SQLTimeoutException || CANCELLED.contains("" + failed.getSQLState()));
    }

    private static boolean isOfKey() {
        return ThreadLeases.innermost(Partition.class).isPresent();
    }
}
