package dev.synod.spring.fence;

import dev.synod.spring.aop.CurrentLease;
import dev.synod.spring.jdbc.Product;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.Set;

/** How long the owner of a key waits for a row that an earlier owner has locked. Its other keys wait as long. */
final class KeyWait {

    private static final int SECONDS = 2;

    /** The SQL states of a statement that its timeout has ended: in PostgreSQL, and in MySQL and MariaDB. */
    private static final Set<String> CANCELLED = Set.of("57014", "70100");

    private KeyWait() {}

    /** H2 would keep the timeout for the whole connection, and ends each wait for a row by itself. */
    static void bound(Statement write) throws SQLException {
        if (isOfKey() && Product.of(write.getConnection()) != Product.H2) {
            write.setQueryTimeout(SECONDS);
        }
    }

    static boolean hasEnded(SQLException failed) {
        return isOfKey() && (failed instanceof SQLTimeoutException || CANCELLED.contains("" + failed.getSQLState()));
    }

    private static boolean isOfKey() {
        return CurrentLease.innermostPartition().isPresent();
    }
}
