package dev.synod.spring.outbox;

import static java.util.stream.Collectors.joining;

import dev.synod.api.clock.CausalContext;
import dev.synod.spring.internal.jdbc.Product;
import dev.synod.spring.internal.jdbc.Schemas;
import dev.synod.spring.internal.jdbc.Table;
import dev.synod.spring.jdbc.TableSchema;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The tables {@code synod_outbox} and {@code synod_outbox_topic} in one database: PostgreSQL, H2, MySQL or MariaDB.
 * There is a bean for the primary {@code DataSource}. Define one for each other database whose transactions have
 * events. That of an {@code AbstractRoutingDataSource} stands for all its targets.
 */
public final class OutboxTable {

    static final String TABLE = "synod_outbox";

    private static final String HEAD = "source, batch_number, mark, batch_rows, sent_rows, context";

    private final Table table;
    private final String rows;
    private final String heads;

    public OutboxTable(DataSource dataSource) {
        this(dataSource, TableSchema.DEFAULT);
    }

    public OutboxTable(DataSource dataSource, TableSchema schema) {
        table = new Table(dataSource, schema, TABLE);
        rows = table.qualified();
        heads = schema.qualify(TABLE + "_topic");
    }

    DataSource dataSource() {
        return table.dataSource();
    }

    TableSchema schema() {
        return table.schema();
    }

    /** The same tables in another database. */
    OutboxTable in(DataSource database) {
        return new OutboxTable(database, schema());
    }

    /** The tables that this connection finds, by names that mean them also on a connection for a tenant's schema. */
    OutboxTable asFoundBy(Connection connection) throws SQLException {
        query(connection, "select 1 from " + rows + " where 1 = 0", none -> true);
        return schema().name().isPresent()
                ? this
                : Schemas.foundBy(connection, TABLE)
                        .map(name -> new OutboxTable(dataSource(), TableSchema.named(name)))
                        .orElse(this);
    }

    /** Tells databases apart without a statement. */
    static String urlOf(Connection connection) throws SQLException {
        return String.valueOf(connection.getMetaData().getURL());
    }

    /** Whether the connection leads to a standby, whose rows are those of its primary. */
    static boolean isOfStandby(Connection connection) throws SQLException {
        var sql = switch (Product.of(connection)) {
            case POSTGRESQL -> "select pg_is_in_recovery()";
            case MYSQL, MARIADB -> "select @@read_only <> 0";
            case H2, OTHER -> "select false";
        };
        return connection.isReadOnly() || query(connection, sql, row -> row.getBoolean(1)).get(0);
    }

    /** Equal if it names the same schema in the same {@code DataSource}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OutboxTable it && dataSource().equals(it.dataSource()) && rows.equals(it.rows);
    }

    @Override
    public int hashCode() {
        return Objects.hash(dataSource(), rows);
    }

    String schemaName() {
        return table.schemaName();
    }

    /** Whether a table or a column is missing. */
    boolean isMissing() {
        return table.isMissing("id, topic, tag, event_count, size, events, context, created_at")
                || new Table(dataSource(), table.schema(), TABLE + "_topic").isMissing("topic, " + HEAD);
    }

    void insert(Connection connection, List<OutboxRow> written) throws SQLException {
        try (var insert = connection.prepareStatement("insert into " + rows
                + " (topic, tag, event_count, size, events, context) values (?, ?, ?, ?, ?, ?)")) {
            for (var row : written) {
                insert.setString(1, row.topic());
                insert.setLong(2, row.tag());
                insert.setInt(3, row.events().size());
                insert.setInt(4, row.size());
                insert.setString(5, OutboxEvent.text(row.events()));
                insert.setString(6, row.context().toString());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    /** A topic's first committed rows. */
    List<OutboxRow.Entry> list(Connection connection, String topic, int limit) throws SQLException {
        // In some of its modes, H2 has no "limit".
        var first = Product.of(connection) == Product.H2 ? "fetch first " + limit + " rows only" : "limit " + limit;
        var sql = "select id, tag, event_count, size from " + rows + whereTopic(topic) + " order by id " + first;
        return readingCommitted(connection, () -> query(connection, sql, row ->
                new OutboxRow.Entry(new OutboxRow.Id(row.getLong(1), row.getLong(2)), row.getInt(3), row.getInt(4))));
    }

    /** The connection may be that of a transaction with READ UNCOMMITTED. PostgreSQL never reads such rows. */
    private static <T> T readingCommitted(Connection connection, Work<T> work) throws SQLException {
        if (Product.of(connection) == Product.POSTGRESQL
                || connection.getTransactionIsolation() != Connection.TRANSACTION_READ_UNCOMMITTED) {
            return work.run();
        }
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        try {
            return work.run();
        } finally {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
        }
    }

    /** Those of these rows that exist. */
    List<OutboxRow> load(Connection connection, String topic, List<OutboxRow.Id> ids) throws SQLException {
        return query(connection, "select tag, events, context from " + rows + where(topic, ids), row -> new OutboxRow(
                topic, row.getLong(1), OutboxEvent.parse(row.getString(2)), CausalContext.parse(row.getString(3))));
    }

    /** MySQL would scan a small table, and wait for the rows of transactions that have not committed. */
    void delete(Connection connection, String topic, List<OutboxRow.Id> ids) throws SQLException {
        if (ids.isEmpty()) {
            return;
        }
        var delete = Product.of(connection).isLikeMySql()
                ? "delete " + rows + " from " + rows + " force index (primary)"
                : "delete from " + rows;
        try (var statement = connection.createStatement()) {
            statement.executeUpdate(delete + where(topic, ids));
        }
    }

    /**
     * Statements that search {@code synod_outbox} are not prepared. PostgreSQL would keep the plan that it made while
     * the table was empty, and scan all of a backlog for each batch.
     */
    private static String whereTopic(String topic) {
        if (!OutboxEvent.isTopic(topic)) {
            throw new IllegalArgumentException("a row of " + TABLE + " has a topic that is no valid name");
        }
        return " where topic = '" + topic + "'";
    }

    private static String where(String topic, List<OutboxRow.Id> ids) {
        return whereTopic(topic) + " and id in " + each(ids, OutboxRow.Id::id) + " and tag in "
                + each(ids, OutboxRow.Id::tag);
    }

    private static String each(List<OutboxRow.Id> ids, ToLongFunction<OutboxRow.Id> part) {
        return ids.stream().map(id -> Long.toString(part.applyAsLong(id))).collect(joining(",", "(", ")"));
    }

    /** Reads a topic's head, and creates it if it is missing. */
    TopicHead head(Connection connection, String topic) throws SQLException {
        var found = query(connection, "select " + HEAD + " from " + heads + whereTopic(topic), row -> new TopicHead(
                row.getString(1), row.getLong(2), row.getLong(3), ids(row.getString(4)), ids(row.getString(5)),
                CausalContext.parse(row.getString(6))));
        if (!found.isEmpty()) {
            return found.get(0);
        }
        var first = TopicHead.first();
        try (var insert = connection.prepareStatement(
                "insert into " + heads + " (" + HEAD + ", topic) values (?, ?, ?, ?, ?, ?, ?)")) {
            set(insert, first, topic);
            insert.executeUpdate();
            return first;
        }
    }

    /** Returns false if another sender has written the head since it was read. */
    boolean replace(Connection connection, String topic, TopicHead read, TopicHead next) throws SQLException {
        try (var update = connection.prepareStatement(
                "update " + heads + " set " + HEAD.replace(",", " = ?,") + " = ? where topic = ? and mark = ?")) {
            set(update, next, topic);
            update.setLong(8, read.mark());
            return update.executeUpdate() == 1;
        }
    }

    private static void set(PreparedStatement statement, TopicHead head, String topic) throws SQLException {
        statement.setString(1, head.source());
        statement.setLong(2, head.number());
        statement.setLong(3, head.mark());
        statement.setString(4, text(head.batch()));
        statement.setString(5, text(head.sent()));
        statement.setString(6, head.context().toString());
        statement.setString(7, topic);
    }

    /** Never empty: H2 with {@code MODE=Oracle} would take that for null. */
    private static String text(List<OutboxRow.Id> ids) {
        return ids.isEmpty() ? " " : ids.stream().map(row -> row.id() + ":" + row.tag()).collect(joining(" "));
    }

    private static List<OutboxRow.Id> ids(String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(row -> !row.isEmpty())
                .map(row -> row.split(":", 2))
                .map(parts -> new OutboxRow.Id(Long.parseLong(parts[0]), Long.parseLong(parts[1])))
                .toList();
    }

    /** What the table has of each topic. */
    List<OutboxBacklog> backlog(Connection connection) throws SQLException {
        var sql = "select topic, sum(event_count), min(created_at), current_timestamp(6) from " + rows
                + " group by topic";
        return query(connection, sql, row -> OutboxBacklog.of(
                row.getString(1),
                row.getLong(2),
                Duration.between(row.getTimestamp(3).toInstant(), row.getTimestamp(4).toInstant())));
    }

    private static <T> List<T> query(Connection connection, String sql, Reading<T> reading) throws SQLException {
        try (var statement = connection.createStatement();
                var answer = statement.executeQuery(sql)) {
            var all = new ArrayList<T>();
            while (answer.next()) {
                all.add(reading.read(answer));
            }
            return all;
        }
    }

    /** Commits each statement of the work by itself, so that a process that pauses holds no lock. */
    static <T> T autoCommitting(Connection connection, Work<T> work) throws SQLException {
        if (connection.getAutoCommit()) {
            return work.run();
        }
        connection.setAutoCommit(true);
        try {
            return work.run();
        } finally {
            connection.setAutoCommit(false);
        }
    }

    /** Work in the database. */
    interface Work<T> {
        T run() throws SQLException;
    }

    private interface Reading<T> {
        T read(ResultSet row) throws SQLException;
    }
}
