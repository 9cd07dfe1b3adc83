package dev.synod.spring.database;

import dev.synod.client.SynodClient;
import dev.synod.sharedlog.ReplicaSettings;
import dev.synod.sharedlog.jdbc.LogDatabase;
import dev.synod.sharedlog.jdbc.LogDatabase.Connector;
import dev.synod.spring.boot.ChosenMode;
import dev.synod.spring.boot.InvalidSettingException;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodProperties;
import dev.synod.spring.internal.jdbc.Schemas;
import dev.synod.spring.internal.wiring.DatabaseMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;

/** Lets the application's database take the place of a cluster, unless {@code synod.client.mode} says otherwise. */
@AutoConfiguration(after = SynodAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnBean(SynodProperties.class)
@ConditionalOnProperty(name = "synod.client.mode", havingValue = "database", matchIfMissing = true)
@ImportRuntimeHints(SynodDatabaseAutoConfiguration.Hints.class)
public final class SynodDatabaseAutoConfiguration {

    private static final String STARTERS_CLIENT = "synodClient";
    private static final String LOG_TABLE = "synod_log";
    private static final long SHORTEST_TIMEOUT_MILLIS = 3_000;
    private static final long LONGEST_TIMEOUT_MILLIS = 5_000;

    /** After the application's migrations, which may create the tables, or need an empty schema. */
    @Bean
    @ConditionalOnBean(name = STARTERS_CLIENT)
    @Lazy(false)
    @DependsOnDatabaseInitialization
    DatabaseMode synodLogMember(
            @SynodDataSource ObjectProvider<DataSource> marked,
            ObjectProvider<DataSource> all,
            SynodProperties settings,
            ConfigurableApplicationContext context) {
        if (ChosenMode.of(context) != SynodProperties.Mode.DATABASE) {
            return WithoutLog.ofTest(context);
        }
        var environment = context.getEnvironment();
        var binder = Binder.get(environment);
        boolean hasEndpoints = ChosenMode.hasEndpoints(context);
        if (hasEndpoints && !ChosenMode.isNamed(context)) {
            throw new InvalidSettingException(
                    "synod.client.endpoints or a container names a cluster, but with"
                            + " synod-spring-boot-starter-database this instance would use its database, and share no"
                            + " lock with those that use the cluster",
                    "Set synod.client.mode=sidecar for the cluster, or synod.client.mode=database.");
        }
        var primary = Optional.ofNullable(all.getIfUnique());
        var chosen = Optional.ofNullable(marked.getIfUnique());
        var source = chosen.or(() -> primary).orElseThrow(() -> new InvalidSettingException(
                "synod.client.mode is database, but the application has no DataSource, or several and no primary one",
                "Set spring.datasource.url, or mark one DataSource with @SynodDataSource."));
        var kind = DatabaseKind.of(source);
        if (kind == DatabaseKind.OTHER_MEMORY) {
            return new WithoutLog(context);
        }
        var schema = Schemas.of(LOG_TABLE, source, environment).name();
        var login = LogSettings.login(binder);
        var connector = chosen.isPresent() ? asItIs(source, login) : beside(source, login, schema.isPresent());
        // A renewal that gets no answer must leave time for another, over a new connection.
        var timeout = Math.clamp(settings.ttl().toMillis() / 3, SHORTEST_TIMEOUT_MILLIS, LONGEST_TIMEOUT_MILLIS);
        var where = new LogDatabase(connector, schema, Duration.ofMillis(timeout));
        var log = new SynodTables(where, primary, environment, context).createAsAllowed(kind);
        var standard = context.getBeanProvider(ReplicaSettings.class).getIfAvailable(() -> ReplicaSettings.STANDARD);
        return new LogMember(log, kind, LogSettings.read(binder, standard), hasEndpoints, context::isClosed);
    }

    private static Connector asItIs(DataSource marked, OwnConnections.Login login) {
        if (login.isSet()) {
            throw new InvalidSettingException(
                    "synod.client.database.url, .username or .password is set, but a DataSource has @SynodDataSource",
                    "Remove those settings, or the annotation.");
        }
        return marked::getConnection;
    }

    private static Connector beside(DataSource pool, OwnConnections.Login login, boolean isSchemaNamed) {
        var own = OwnConnections.like(pool, login);
        return new PoolComparison(pool, own, login.username().isPresent(), isSchemaNamed).checked();
    }

    /** A test has replaced the client, as {@code @SynodTest} does. It needs the other tables, if it has a database. */
    @Bean
    @ConditionalOnMissingBean(name = STARTERS_CLIENT)
    @Lazy(false)
    @DependsOnDatabaseInitialization
    InitializingBean synodTablesOfTests(ApplicationContext context) {
        return () -> SynodTables.prepareForTest(context);
    }

    /** What a native image needs by name. */
    static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
            hints.resources()
                    .registerPattern("dev/synod/sharedlog/jdbc/schema-*.sql")
                    .registerPattern("dev/synod/liquibase/changelog.xml")
                    .registerPattern("dev/synod/flyway/*/*.sql")
                    .registerPattern("dev/synod/flyway/callback/*/*.sql");
            hints.proxies().registerJdkProxy(SynodClient.class);
            for (var type : List.of(OwnConnections.HIKARI, OwnConnections.CREDENTIALS, OwnConnections.PROVIDER)) {
                hints.reflection().registerTypeIfPresent(loader, type);
            }
            hints.reflection()
                    .registerType(SynodClient.class, MemberCategory.INVOKE_PUBLIC_METHODS)
                    .registerTypeIfPresent(loader, "org.postgresql.PGConnection", MemberCategory.INVOKE_PUBLIC_METHODS);
        }
    }
}
