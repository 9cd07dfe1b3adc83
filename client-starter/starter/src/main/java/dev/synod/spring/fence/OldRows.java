package dev.synod.spring.fence;

import dev.synod.spring.internal.jdbc.Table;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Removes the guard rows of one table that nobody has raised for a day. The row {@link #FLOOR} stands for all of them,
 * with a token that is at least theirs. Several processes may do this at once.
 *
 * <p>The rows of a live lease stay: with REPEATABLE READ, their removal would fail its running transactions. Its
 * process says so by a row that has its token and that it keeps young.
 *
 * <p>Spec: {@code GuardRows.tla}, actions {@code RaiseFloor} and {@code Delete}.
 */
final class OldRows {

    /** No lock, election or job has a name with this first character. */
    static final String FLOOR = "#floor";

    private static final String LIVE = "#live-";
    private static final String IS_OLD = "raised_at < current_timestamp - interval '1' day";
    private static final int PAGE = 500;

    private final Table definition;
    private final String table;

    private record Row(String name, long token) {}

    OldRows(Table definition) {
        this.definition = definition;
        table = definition.qualified();
    }

    /**
     * Keeps the rows with these tokens for another day.
     *
     * @throws org.springframework.dao.DataAccessException also if the user may not delete, before anything is written
     */
    void keep(Collection<Long> tokens) {
        onConnection(jdbc -> {
            jdbc.update("delete from " + table + " where 1 = 0");
            tokens.forEach(token -> store(jdbc, LIVE + token, "?", token));
            return tokens;
        });
    }

    /** Removes some old rows whose names come after this one. Returns where to go on; empty at the end. */
    Optional<String> removeAfter(String name) {
        return onConnection(jdbc -> {
            var page = jdbc.query(
                    "select name, token from " + table + " where name > ? and name <> ? and " + IS_OLD
                            + " order by name limit " + PAGE,
                    (row, number) -> new Row(row.getString(1), row.getLong(2)),
                    name,
                    FLOOR);
            var live = liveTokens(jdbc);
            remove(jdbc, page.stream().filter(row -> !live.contains(row.token())).toList());
            return page.size() < PAGE ? Optional.empty() : Optional.of(page.get(PAGE - 1).name());
        });
    }

    private Set<Long> liveTokens(JdbcTemplate jdbc) {
        return new HashSet<>(jdbc.query(
                "select token from " + table + " where name like '" + LIVE + "%' and not (" + IS_OLD + ")",
                (row, number) -> row.getLong(1)));
    }

    private void remove(JdbcTemplate jdbc, List<Row> rows) {
        if (rows.isEmpty()) {
            return;
        }
        long largest = rows.stream().mapToLong(Row::token).max().orElseThrow();
        store(jdbc, FLOOR, "greatest(token + 1, ?)", largest); // each new floor ends the confirmations of the last
        var deletion = "delete from " + table + " where token <= " + largest + " and " + IS_OLD + " and name in ("
                + String.join(", ", Collections.nCopies(rows.size(), "?")) + ")";
        jdbc.update(deletion, statement -> {
            for (int i = 0; i < rows.size(); i++) {
                statement.setString(i + 1, rows.get(i).name());
            }
            RowWait.limit(statement); // while it waits for one row, it keeps the others locked
        });
    }

    /** @param changed the token of an existing row, in SQL */
    private void store(JdbcTemplate jdbc, String name, String changed, long token) {
        var update = "update " + table + " set token = " + changed + ", raised_at = current_timestamp where name = ?";
        if (jdbc.update(update, token, name) == 0) {
            try {
                jdbc.update("insert into " + table + " (token, name) values (?, ?)", token, name);
            } catch (DuplicateKeyException ofAnotherProcess) {
                jdbc.update(update, token, name);
            }
        }
    }

    /** Each statement commits by itself, so that a pause of this process keeps no row locked. */
    private <T> T onConnection(Function<JdbcTemplate, T> work) {
        try (var connection = definition.dataSource().getConnection()) {
            var jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            boolean before = connection.getAutoCommit();
            connection.setAutoCommit(true);
            try {
                return work.apply(jdbc);
            } finally {
                connection.setAutoCommit(before);
            }
        } catch (SQLException failed) {
            throw new DataAccessResourceFailureException("the database of " + table + " does not answer", failed);
        }
    }
}
