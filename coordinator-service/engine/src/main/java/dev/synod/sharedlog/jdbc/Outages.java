package dev.synod.sharedlog.jdbc;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.sql.SQLTransientException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The failures that pass by themselves: the database is away, starts, stops or is overloaded. All others last. */
final class Outages {

    /** The classes of states for connections, rollbacks, resources, an operator's acts, and the database's system. */
    private static final Set<String> CLASSES = Set.of("08", "40", "53", "57", "58");

    /** PostgreSQL's lock timeout; a statement that MySQL has ended; H2's broken, closed or closing database. */
    private static final Set<String> STATES = Set.of("55P03", "70100", "90067", "90098", "90121");

    /** Too many connections, in three ways, and a lock timeout. */
    private static final Set<Integer> CODES_OF_MYSQL = Set.of(1040, 1203, 1226, 1205);

    /** Of the class 08, but the server has answered: it wants a password or TLS, for example. */
    private static final String REJECTED = "08004";

    private Outages() {}

    static boolean includes(SQLException failure) {
        if (failure.getCause() instanceof SQLException reason && failure instanceof SQLTransientConnectionException) {
            return includes(reason); // a pool has waited in vain, and tells why
        }
        var state = Objects.requireNonNullElse(failure.getSQLState(), "");
        if (CODES_OF_MYSQL.contains(failure.getErrorCode())) {
            return true;
        } else if (!state.isEmpty()) {
            return STATES.contains(state)
                    || failure instanceof SQLTimeoutException
                    || (!state.equals(REJECTED) && CLASSES.stream().anyMatch(state::startsWith));
        }
        return failure instanceof SQLTransientException
                || failure instanceof SQLRecoverableException
                || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(IOException.class::isInstance);
    }
}
