package dev.synod.spring.internal.jdbc;

import dev.synod.spring.jdbc.TableSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * One of Synod's tables in one database.
 *
 * @param dataSource the one to which Spring binds transactions, so never a {@link TransactionAwareDataSourceProxy}
 */
public record Table(DataSource dataSource, TableSchema schema, String name) {

    private static final Logger LOG = LoggerFactory.getLogger(Table.class);

    /** What the database says of a table. */
    public enum State {
        PRESENT,
        /** Also if it lacks a column, or the user may not read it. */
        MISSING,
        /** The database does not answer, or a routing {@code DataSource} needs a tenant. */
        OUT_OF_REACH
    }

    public Table {
        if (dataSource instanceof TransactionAwareDataSourceProxy proxy) {
            dataSource = Objects.requireNonNull(proxy.getTargetDataSource());
        }
    }

    /** The name in SQL. */
    public String qualified() {
        return schema.qualify(name);
    }

    /** The table that a connection finds, by a name that still means it when the application has changed the schema. */
    public String qualifiedFor(Connection connection) throws SQLException {
        return schema.name().isPresent()
                ? qualified()
                : Schemas.foundBy(connection, name).map(found -> found + "." + name).orElse(name);
    }

    /** The schema's name, for a message about a missing table. */
    public String schemaName() {
        return Schemas.nameOf(schema, dataSource);
    }

    /** Asks on a connection of its own, since in PostgreSQL a failed statement ends the transaction around it. */
    public State state(String columns) {
        try (var connection = dataSource.getConnection()) {
            new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                    .execute("select " + columns + " from " + qualified() + " where 1 = 0");
            return State.PRESENT;
        } catch (BadSqlGrammarException missing) {
            return State.MISSING;
        } catch (SQLException | RuntimeException unreachable) {
            LOG.debug("the table {} is out of reach: {}", name, unreachable.getMessage());
            return State.OUT_OF_REACH;
        }
    }

    /** For a check at the start, which lets a table pass that is out of reach. Its first use will report it. */
    public boolean isMissing(String columns) {
        var state = state(columns);
        if (state == State.OUT_OF_REACH) {
            LOG.warn("the table {} could not be checked: its DataSource gives no connection that answers", name);
        }
        return state == State.MISSING;
    }
}
