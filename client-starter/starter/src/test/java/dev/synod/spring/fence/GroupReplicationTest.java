package dev.synod.spring.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spring.internal.jdbc.TableInitializer;
import java.sql.Connection;
import java.sql.Statement;
import java.util.UUID;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Does a fenced commit write its guard row if the server says that it is in a group? {@link GaleraTest} shows that this
 * write stops a stale holder. MariaDB has no Group Replication, so the test gives it that variable.
 */
@ExtendWith(MariaDb.class)
class GroupReplicationTest {

    private final String name = "payout-" + UUID.randomUUID();

    @ParameterizedTest
    @CsvSource({
        "group_replication_group_name, aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa, true",
        "group_replication_group_name, '', false",
        "wsrep_on, OFF, false"
    })
    void theCommitWritesTheRowOnlyInAGroup(String variable, String value, boolean isWritten) {
        new TableInitializer(MariaDb.shared(), DatabaseInitializationMode.ALWAYS, "fence").initializeDatabase();
        var variables = "select * from (select '" + variable + "' as variable_name, '" + value + "' as value) as v";
        var database = showing(variables, DataSource.class, MariaDb.shared());
        var guard = new FenceGuard(database);
        var jdbc = new JdbcTemplate(database);
        guard.raise(name, 7);
        jdbc.update("update synod_fence set raised_at = raised_at - interval 1 hour where name = ?", name);

        new TransactionTemplate(new JdbcTransactionManager(database))
                .executeWithoutResult(status -> guard.guard(name, 7));

        var isFresh = "select raised_at > now() - interval 30 minute from synod_fence where name = ?";
        assertThat(jdbc.queryForList(isFresh, Boolean.class, name)).containsExactly(isWritten);
    }

    private static <T> T showing(String variables, Class<T> type, T target) {
        var proxy = new ProxyFactory(type, (MethodInterceptor) call -> {
            if (call.getMethod().getName().equals("executeQuery") && call.getArguments()[0] instanceof String sql) {
                call.getArguments()[0] = sql.replace("show variables", variables);
            }
            var result = call.proceed();
            if (result instanceof Connection connection) {
                return showing(variables, Connection.class, connection);
            }
            return result instanceof Statement statement && call.getMethod().getName().equals("createStatement")
                    ? showing(variables, Statement.class, statement)
                    : result;
        });
        proxy.setTarget(target);
        return type.cast(proxy.getProxy());
    }
}
