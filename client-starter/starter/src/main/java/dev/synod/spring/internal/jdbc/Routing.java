package dev.synod.spring.internal.jdbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/** Tells whether the connections of a {@code DataSource} lead to several places, such as those of tenants. */
public final class Routing {

    /** The packages of Spring, of pools and of drivers. Any other class may choose a tenant, or hide one that does. */
    private static final List<String> PLAIN = List.of(
            "org.springframework.",
            "com.zaxxer.hikari.",
            "org.apache.tomcat.",
            "org.apache.commons.dbcp2.",
            "org.postgresql.",
            "org.h2.",
            "org.mariadb.",
            "com.mysql.");

    private Routing() {}

    /** Whether it is one of Spring's routing ones, or gives its connections in a way that Synod does not know. */
    public static boolean isPossible(DataSource database) {
        return hasTargets(database) || isOverridden(database);
    }

    /** Whether it is one of Spring's routing ones, or wraps one. */
    public static boolean hasTargets(DataSource database) {
        return routerIn(database).isPresent();
    }

    private static boolean isOverridden(DataSource database) {
        var method = ClassUtils.getMethodIfAvailable(ClassUtils.getUserClass(database), "getConnection");
        if (method == null) {
            return true; // a native image does not tell
        }
        var giver = method.getDeclaringClass().getName();
        if (PLAIN.stream().noneMatch(giver::startsWith)) {
            return true;
        }
        var target = database instanceof DelegatingDataSource proxy ? proxy.getTargetDataSource() : null;
        return target != null && isOverridden(target);
    }

    /** The present targets of one of Spring's routing ones; none for any other. */
    public static List<DataSource> targets(DataSource database) {
        return routerIn(database).stream()
                .flatMap(Routing::resolved)
                .flatMap(target -> hasTargets(target) ? targets(target).stream() : Stream.of(target))
                .distinct()
                .toList();
    }

    private static Stream<DataSource> resolved(AbstractRoutingDataSource router) {
        try {
            return Stream.concat(
                    Stream.ofNullable(router.getResolvedDefaultDataSource()),
                    router.getResolvedDataSources().values().stream());
        } catch (IllegalStateException unresolved) {
            return Stream.empty(); // the application keeps its targets itself
        }
    }

    private static Optional<AbstractRoutingDataSource> routerIn(DataSource database) {
        try {
            return database.isWrapperFor(AbstractRoutingDataSource.class)
                    ? Optional.of(database.unwrap(AbstractRoutingDataSource.class))
                    : Optional.empty();
        } catch (SQLException | RuntimeException unsupported) {
            return Optional.empty(); // some pools do not answer this question
        }
    }
}
