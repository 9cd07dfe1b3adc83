package dev.synod.spring.database;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.DriverDataSource;
import com.zaxxer.hikari.util.PropertyElf;
import dev.synod.sharedlog.jdbc.LogDatabase.Connector;
import dev.synod.spring.boot.InvalidSettingException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.UnsupportedDataSourcePropertyException;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.lookup.JndiDataSourceLookup;
import org.springframework.util.ClassUtils;

/**
 * Connects as a {@code DataSource} does, but beside its pool. Callers that wait for a lock can hold all of that pool,
 * and the session would then not be renewed. Of another pool than Hikari, it knows only the URL, user and password.
 */
final class OwnConnections {

    static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

    /** Hikari has it from version 7. */
    static final String PROVIDER = "com.zaxxer.hikari.HikariCredentialsProvider";

    /** Hikari has it from version 6. */
    static final String CREDENTIALS = "com.zaxxer.hikari.util.Credentials";

    static final String REMEDY = "Set synod.client.database.url, .username and .password so that they lead where the"
            + " pool does. Or define a DataSource without a pool for Synod alone, with @SynodDataSource and"
            + " @Bean(defaultCandidate = false).";

    private OwnConnections() {}

    /** The settings {@code synod.client.database.*} that take the place of the pool's. */
    record Login(Optional<String> url, Optional<String> username, Optional<String> password) {

        boolean isSet() {
            return url.isPresent() || username.isPresent() || password.isPresent();
        }
    }

    /** @throws InvalidSettingException if neither the {@code DataSource} nor the settings tell how to connect */
    static Connector like(DataSource source, Login login) {
        return (has(HIKARI) ? LikeHikari.of(source, login) : Optional.<Connector>empty())
                .or(() -> plain(source, login))
                .orElseThrow(() -> new InvalidSettingException(
                        "Synod needs connections beside the application's pool, and cannot tell how a "
                                + source.getClass().getName() + " connects",
                        REMEDY));
    }

    private static boolean has(String type) {
        return ClassUtils.isPresent(type, OwnConnections.class.getClassLoader());
    }

    private static Optional<Connector> plain(DataSource source, Login login) {
        try {
            return built(DataSourceBuilder.derivedFrom(source), login);
        } catch (UnsupportedDataSourcePropertyException | IllegalStateException opaque) {
            return built(DataSourceBuilder.create(), login);
        }
    }

    private static Optional<Connector> built(DataSourceBuilder<?> builder, Login login) {
        login.url().ifPresent(builder::url);
        login.username().ifPresent(builder::username);
        login.password().ifPresent(builder::password);
        var plain = builder.type(SimpleDriverDataSource.class).build();
        return plain.getUrl() == null ? Optional.empty() : Optional.of(plain::getConnection);
    }

    /** Takes the steps of Hikari's {@code PoolBase} for each connection, so that it has the current password. */
    private record LikeHikari(HikariDataSource pool, Login login) implements Connector {

        /** With it, Hikari asks a subclass for {@code getPassword}, as its versions before 6 do. */
        private static final String LEGACY = "com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride";

        static Optional<Connector> of(DataSource source, Login login) {
            return Optional.ofNullable(
                            DataSourceUnwrapper.unwrap(source, HikariConfigMXBean.class, HikariDataSource.class))
                    .map(pool -> new LikeHikari(pool, login));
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
            if (!has(CREDENTIALS) || (Boolean.getBoolean(LEGACY) && !hasProvider())) {
                return connect(pool.getUsername(), pool.getPassword());
            }
            Credentials current =
                    hasProvider() ? pool.getCredentialsProvider().getCredentials() : pool.getCredentials();
            return connect(current.getUsername(), current.getPassword());
        }

        private boolean hasProvider() {
            return has(PROVIDER) && pool.getCredentialsProvider() != null;
        }

        private Connection connect(@Nullable String userOfPool, @Nullable String passwordOfPool) throws SQLException {
            var user = login.username().orElse(userOfPool);
            var password = login.password().orElse(passwordOfPool);
            var source = source(password);
            return user == null ? source.getConnection() : source.getConnection(user, password);
        }

        private DataSource source(@Nullable String password) {
            var properties = pool.getDataSourceProperties();
            if (login.url().isPresent()) {
                return new DriverDataSource(login.url().get(), null, properties, null, password);
            } else if (pool.getDataSource() != null) {
                return pool.getDataSource();
            } else if (pool.getDataSourceClassName() != null) {
                var type = ClassUtils.resolveClassName(pool.getDataSourceClassName(), null);
                var source = BeanUtils.instantiateClass(type, DataSource.class);
                PropertyElf.setTargetFromProperties(source, properties);
                return source;
            } else if (pool.getJdbcUrl() != null) {
                return new DriverDataSource(pool.getJdbcUrl(), pool.getDriverClassName(), properties, null, password);
            }
            return new JndiDataSourceLookup().getDataSource(pool.getDataSourceJNDI());
        }
    }
}
