package dev.synod.server.journal.jpa;

import dev.synod.server.database.SqlStates;
import dev.synod.server.journal.storage.JournalFailedException;
import dev.synod.server.journal.storage.JournalRefusedException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;

/**
 * Checks that a database can hold a journal: it must be reachable, and store a transaction on disk before it reports
 * success.
 */
final class DatabaseCheck {

    private static final String QUESTION = """
            select current_setting('synchronous_commit'), current_setting('fsync'), pg_is_in_recovery()""";

    private static final String JOURNAL = "select 1 from synod_journal_node where cluster = ? and node = ?";

    /** With these values, a finished transaction is on the database's own disk. With the others it may not be. */
    private static final Set<String> DURABLE = Set.of("on", "remote_apply");

    private final DatabaseSettings settings;

    DatabaseCheck(DatabaseSettings settings) {
        this.settings = settings;
    }

    /**
     * @throws JournalRefusedException if a setting must change
     * @throws JournalFailedException if the database cannot be reached
     */
    void pass() {
        try (Connection connection =
                DriverManager.getConnection(settings.url(), JournalConnections.properties(settings));
                Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery(QUESTION)) {
            answer.next();
            refuse(answer.getString(1), answer.getString(2), answer.getBoolean(3));
        } catch (SQLException failed) {
            throw notReached(failed);
        }
    }

    /** Throws as {@link #pass} does if the database cannot be asked. */
    boolean hasJournal(NodeKey key) {
        try (var connection = DriverManager.getConnection(settings.url(), JournalConnections.properties(settings));
                var question = connection.prepareStatement(JOURNAL)) {
            question.setString(1, key.cluster());
            question.setInt(2, key.node());
            try (var answer = question.executeQuery()) {
                return answer.next();
            }
        } catch (SQLException failed) {
            if (SqlStates.tellsOf(failed, SqlStates.UNDEFINED_TABLE)) {
                return false;
            }
            throw notReached(failed);
        }
    }

    private void refuse(String whenDone, String fsync, boolean standby) {
        if (!DURABLE.contains(whenDone)) {
            throw new JournalRefusedException("synod.journal.url=" + settings.shownUrl() + " is a database with"
                    + " synchronous_commit=" + whenDone + ", which can lose votes in a crash."
                    + " Set it to on for this user, as in ALTER ROLE name SET synchronous_commit = on");
        }
        if (!fsync.equals("on")) {
            throw new JournalRefusedException(
                    "synod.journal.url=" + settings.shownUrl() + " is a database with fsync=" + fsync
                    + ", which can lose votes when its machine stops. Set fsync = on in postgresql.conf");
        }
        if (standby) {
            throw new JournalRefusedException("synod.journal.url=" + settings.shownUrl()
                    + " is a standby, which is read-only. Use the URL of its primary server");
        }
    }

    private RuntimeException notReached(SQLException failed) {
        String state = String.valueOf(failed.getSQLState());
        String why = Objects.toString(failed.getMessage(), "").lines().findFirst().orElse("no reason given");
        return switch (state) {
            case "28P01", "28000", "08004" ->
                new JournalRefusedException(
                        "synod.journal.username and synod.journal.password do not open synod.journal.url="
                        + settings.shownUrl() + " (" + why + "). Set them to a user of that database", failed);
            case "3D000" ->
                new JournalRefusedException(
                        "synod.journal.url=" + settings.shownUrl() + " names a database that does not exist ("
                        + why + "). Create it, or correct the URL", failed);
            default ->
                new JournalFailedException("synod.journal.url=" + settings.shownUrl() + " cannot be reached (" + why
                        + "). Start that database, or correct the URL", failed);
        };
    }
}
