package dev.synod.spring.internal.testcontext;

import dev.synod.spring.fence.FenceGuard;
import dev.synod.spring.internal.jdbc.Table;
import dev.synod.spring.internal.jdbc.TableSet;
import java.sql.SQLException;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

/**
 * The guard rows and cursors that another context's cluster has left in a shared database. Tokens begin at the clock,
 * so those of a later cluster would make all of this one's stale. A listener then goes on at its cursor in the cluster.
 */
final class ForeignRows {

    private ForeignRows() {}

    static void delete(ApplicationContext context) {
        context.getBeanProvider(FenceGuard.class).stream().map(FenceGuard::table).forEach(guards -> {
            var database = guards.dataSource();
            empty(guards);
            empty(new Table(database, TableSet.CURSOR.schema(database, context.getEnvironment()), "synod_cursor"));
        });
    }

    private static void empty(Table table) {
        if (table.state("token") != Table.State.PRESENT) {
            return;
        }
        try (var connection = table.dataSource().getConnection();
                var statement = connection.createStatement()) {
            statement.executeUpdate("delete from " + table.qualified());
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException failed) {
            LoggerFactory.getLogger(ForeignRows.class)
                    .warn("the tokens of other test contexts stay in {}: {}", table.name(), failed.getMessage());
        }
    }
}
