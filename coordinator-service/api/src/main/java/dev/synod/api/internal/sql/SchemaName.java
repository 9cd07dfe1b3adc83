package dev.synod.api.internal.sql;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The name of a schema as a setting has it: as the database shows it, or as SQL would take it. So {@code order-service}
 * and {@code user} need no quotes, and in PostgreSQL {@code Shop} is the schema {@code shop} unless only {@code Shop}
 * exists.
 */
public record SchemaName(String text) {

    private static final Pattern PLAIN = Pattern.compile("\\w+");

    /** It has quotes, or needs none. It may begin with the name of the database. */
    private static final Pattern SQL = Pattern.compile(".*[\"`\\[].*|[\\p{L}\\p{N}_$.]+");

    /** The name for statements over this connection. */
    public String inSql(Connection connection) throws SQLException {
        var database = connection.getMetaData();
        var quote = database.getIdentifierQuoteString().strip();
        var folded = folded(database);
        var existing = schemas(database);
        if (existing.contains(text) && (text.equals(folded) || !existing.contains(folded))) {
            return quoted(text, quote);
        }
        return PLAIN.matcher(text).matches() ? quoted(folded, quote) : inSql(quote);
    }

    /** The name for a database that cannot be asked. It gets quotes only for its characters. */
    public String inSql(String quote) {
        return SQL.matcher(text).matches() ? text : quoted(text, quote);
    }

    private String folded(DatabaseMetaData database) throws SQLException {
        if (database.storesLowerCaseIdentifiers()) {
            return text.toLowerCase(Locale.ROOT);
        }
        return database.storesUpperCaseIdentifiers() ? text.toUpperCase(Locale.ROOT) : text;
    }

    private static Set<String> schemas(DatabaseMetaData database) throws SQLException {
        var names = new HashSet<String>();
        try (var answer = database.getSchemas()) {
            while (answer.next()) {
                names.add(answer.getString(1));
            }
        }
        return names;
    }

    private static String quoted(String name, String quote) {
        return quote + name.replace(quote, quote + quote) + quote;
    }
}
