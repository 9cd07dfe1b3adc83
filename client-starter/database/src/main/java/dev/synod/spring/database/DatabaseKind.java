package dev.synod.spring.database;

import dev.synod.spring.internal.wiring.DatabaseMode.Reach;
import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Where a database keeps its data. */
enum DatabaseKind {
    /** An H2 in this process's memory. */
    MEMORY,
    /** Another product in this process's memory. It cannot keep the log. */
    OTHER_MEMORY,
    /** An H2 in a file. */
    FILE,
    /** All others. */
    SERVER;

    private static final Pattern H2_MEMORY = Pattern.compile("jdbc:h2:(nio)?mem(fs|lzf)?:.*|jdbc:h2:\\.");
    private static final Pattern H2_FILE = Pattern.compile("jdbc:h2:(?!tcp:|ssl:).*");
    private static final Pattern OTHERS_MEMORY =
            Pattern.compile("jdbc:(hsqldb:mem:|derby:memory:|sqlite:.*(:memory:|mode=memory)).*|jdbc:(sqlite|duckdb):");

    /** A database that does not answer is not inside this process. */
    static DatabaseKind of(DataSource source) {
        try (var connection = source.getConnection()) {
            return of(String.valueOf(connection.getMetaData().getURL()));
        } catch (SQLException | IllegalStateException away) { // a routing DataSource may need a tenant
            return SERVER;
        }
    }

    static DatabaseKind of(String address) {
        var url = address.toLowerCase(Locale.ROOT);
        if (H2_MEMORY.matcher(url).matches()) {
            return MEMORY;
        }
        if (OTHERS_MEMORY.matcher(url).matches()) {
            return OTHER_MEMORY;
        }
        return H2_FILE.matcher(url).matches() ? FILE : SERVER;
    }

    Reach reach() {
        return switch (this) {
            case MEMORY, OTHER_MEMORY -> Reach.PROCESS;
            case FILE -> Reach.MACHINE;
            case SERVER -> Reach.NETWORK;
        };
    }

    boolean isInProcess() {
        return this != SERVER;
    }
}
