package dev.synod.server.database;

import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the database's own error inside an exception. */
public final class SqlStates {

    public static final String DISK_FULL = "53100";
    public static final String READ_ONLY = "25006";
    public static final String UNDEFINED_TABLE = "42P01";

    private SqlStates() {}

    /** Whether a cause has this SQLSTATE, or one of this class, which is the first two characters. */
    public static boolean tellsOf(Throwable failure, String state) {
        return causes(failure).anyMatch(cause ->
                cause instanceof SQLException said && String.valueOf(said.getSQLState()).startsWith(state));
    }

    /** Whether the database, its driver or the pool caused the failure. */
    public static boolean isFromDatabase(Throwable failure) {
        return causes(failure).anyMatch(SQLException.class::isInstance);
    }

    /** The message of the innermost cause that has one, in one line. */
    public static String reason(Throwable failure) {
        return causes(failure)
                .flatMap(cause -> Objects.toString(cause.getMessage(), "").lines().map(String::strip).limit(1))
                .reduce((outer, inner) -> inner)
                .orElse("no reason given");
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, cause -> cause != null, Throwable::getCause).limit(20);
    }
}
