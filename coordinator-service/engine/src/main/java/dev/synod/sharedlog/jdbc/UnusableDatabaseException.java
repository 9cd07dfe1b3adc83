package dev.synod.sharedlog.jdbc;

import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Thrown if a database answers, but cannot keep the log until somebody changes it. */
public final class UnusableDatabaseException extends IllegalStateException {

    /** The remedy for missing tables. */
    public static final String CREATE_TABLES = "Start an application with synod.client.database.initialize=always, or"
            + " add classpath:dev/synod/flyway/callback/{vendor} to spring.flyway.locations, or include"
            + " dev/synod/liquibase/changelog.xml in your Liquibase changelog.";

    private static final long serialVersionUID = 1L;

    /** PostgreSQL's states for a table, a function and a schema; then those of the standard and of H2. */
    private static final Set<String> MISSING = Set.of("42P01", "42883", "3F000", "42S02", "42S03", "42S04", "90079");

    private static final Set<String> DENIED = Set.of("42501", "90096");
    private static final Set<String> READ_ONLY = Set.of("25006", "90097");

    /** MySQL has only general states for these errors. */
    private static final Set<Integer> DENIED_IN_MYSQL = Set.of(1044, 1142, 1143);

    private static final Set<Integer> READ_ONLY_IN_MYSQL = Set.of(1290, 1836);
    private static final int PACKET_IN_MYSQL = 1153;

    private final String remedy;
    private final boolean lacksTable;

    private UnusableDatabaseException(String problem, String remedy, boolean lacksTable, @Nullable Throwable cause) {
        super(problem, cause);
        this.remedy = remedy;
        this.lacksTable = lacksTable;
    }

    static UnusableDatabaseException ofProduct(String product) {
        return new UnusableDatabaseException(
                "Synod cannot keep its log in " + product,
                "Use PostgreSQL, H2, MySQL or MariaDB, or run a Synod cluster.",
                false,
                null);
    }

    static UnusableDatabaseException ofStandby(@Nullable Throwable cause) {
        return new UnusableDatabaseException(
                "the database is a standby or read-only, so Synod cannot append to its log",
                "Connect to the primary.",
                false,
                cause);
    }

    static UnusableDatabaseException ofStatementLog() {
        return new UnusableDatabaseException(
                "the database has binlog_format=STATEMENT, with which it refuses the statements of Synod's log",
                "Set binlog_format to MIXED or ROW.",
                false,
                null);
    }

    /** For a failure that is no outage, and has no known remedy. */
    static UnusableDatabaseException ofOther(SQLException failure) {
        return new UnusableDatabaseException(
                "Synod cannot use its log in the database (" + said(failure) + ")",
                "Mend that cause, since it does not pass by itself.",
                false,
                failure);
    }

    /** Empty unless the failure has a known remedy. The statement then had no effect. */
    static Optional<UnusableDatabaseException> of(SQLException failure) {
        var state = String.valueOf(failure.getSQLState());
        if (MISSING.contains(state)) {
            return Optional.of(new UnusableDatabaseException(
                    "the database lacks Synod's tables (" + said(failure) + ")",
                    CREATE_TABLES,
                    true,
                    failure));
        }
        if (DENIED.contains(state) || DENIED_IN_MYSQL.contains(failure.getErrorCode())) {
            return Optional.of(new UnusableDatabaseException(
                    "the database's user lacks a right (" + said(failure) + ")",
                    "Grant it SELECT, INSERT, UPDATE and DELETE on synod_head, synod_log and synod_snapshot.",
                    false,
                    failure));
        }
        if (failure.getErrorCode() == PACKET_IN_MYSQL || said(failure).contains("max_allowed_packet")) {
            return Optional.of(new UnusableDatabaseException(
                    "Synod's state is too large for one statement of the database",
                    "Set max_allowed_packet to 64M.",
                    false,
                    failure));
        }
        return READ_ONLY.contains(state) || READ_ONLY_IN_MYSQL.contains(failure.getErrorCode())
                ? Optional.of(ofStandby(failure))
                : Optional.empty();
    }

    /** The first line of a driver's message. An address may have a password, so it is left out. */
    public static String said(Exception failure) {
        return String.valueOf(failure.getMessage()).lines().findFirst().orElse("")
                .replaceAll("jdbc:\\S+", "its URL")
                .replace("; SQL statement:", "");
    }

    /** What to do, as a sentence. */
    public String remedy() {
        return remedy;
    }

    /** Whether {@link JdbcLogStore#createTables} would help. */
    public boolean lacksTable() {
        return lacksTable;
    }
}
