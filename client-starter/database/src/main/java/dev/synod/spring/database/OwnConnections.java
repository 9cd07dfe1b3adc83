package dev.synod.spring.database;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.DriverDataSource;
import dev.synod.sharedlog.jdbc.LogDatabase.Connector;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.UnsupportedDataSourcePropertyException;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

/**
 * Connects as a {@code DataSource} does, but beside its pool. Callers that wait for a lock can hold all of that pool,
 * and the session would then not be renewed.
 */
final class OwnConnections {

    private OwnConnections() {}

    /** Empty if the {@code DataSource} does not tell how it connects. */
    static Optional<Connector> like(DataSource source) {
        boolean hasHikari =
                ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", OwnConnections.class.getClassLoader());
        return (hasHikari ? LikeHikari.of(source) : Optional.<Connector>empty()).or(() -> derived(source));
    }

    private static Optional<Connector> derived(DataSource source) {
        try {
            var plain = DataSourceBuilder.derivedFrom(source).type(SimpleDriverDataSource.class).build();
            return plain.getUrl() == null ? Optional.empty() : Optional.of(plain::getConnection);
        } catch (UnsupportedDataSourcePropertyException | IllegalStateException opaque) {
            return Optional.empty();
        }
    }

    /** Also has the driver's properties, such as those for TLS, the schema, and a password that was replaced. */
    private record LikeHikari(HikariDataSource pool) implements Connector {

        static Optional<Connector> of(DataSource source) {
            return Optional.ofNullable(
                            DataSourceUnwrapper.unwrap(source, HikariConfigMXBean.class, HikariDataSource.class))
                    .filter(pool -> pool.getJdbcUrl() != null || pool.getDataSource() != null)
                    .map(LikeHikari::new);
        }

        @Override
        public Connection open() throws SQLException {
            var connection = connect();
            try (var statement = connection.createStatement()) {
                if (pool.getCatalog() != null) {
                    connection.setCatalog(pool.getCatalog());
                }
                if (pool.getSchema() != null) {
                    connection.setSchema(pool.getSchema());
                }
                if (pool.getConnectionInitSql() != null) {
                    statement.execute(pool.getConnectionInitSql());
                }
                return connection;
            } catch (SQLException failed) {
                connection.close();
                throw failed;
            }
        }

        private Connection connect() throws SQLException {
            var source = pool.getDataSource() != null
                    ? pool.getDataSource()
                    : new DriverDataSource(
                            pool.getJdbcUrl(), pool.getDriverClassName(), pool.getDataSourceProperties(), null, null);
            var user = pool.getUsername();
            return user == null ? source.getConnection() : source.getConnection(user, pool.getPassword());
        }
    }
}
