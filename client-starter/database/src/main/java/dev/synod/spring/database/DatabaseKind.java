package dev.synod.spring.database;

import java.sql.SQLException;
import java.util.Locale;
import javax.sql.DataSource;

/** Which instances can share a database. */
enum DatabaseKind {
    /** An H2 in this process's memory: no other. */
    MEMORY,
    /** An H2 in a file: those on this machine. */
    FILE,
    /** All. */
    SERVER;

    /** A database that does not answer is not inside this process. */
    static DatabaseKind of(DataSource source) {
        try (var connection = source.getConnection()) {
            var url = String.valueOf(connection.getMetaData().getURL()).toLowerCase(Locale.ROOT);
            if (!url.startsWith("jdbc:h2:") || url.startsWith("jdbc:h2:tcp:") || url.startsWith("jdbc:h2:ssl:")) {
                return SERVER;
            }
            return url.startsWith("jdbc:h2:mem") ? MEMORY : FILE;
        } catch (SQLException away) {
            return SERVER;
        }
    }

    boolean isInProcess() {
        return this != SERVER;
    }
}
