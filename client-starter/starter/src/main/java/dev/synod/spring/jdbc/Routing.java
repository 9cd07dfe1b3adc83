package dev.synod.spring.jdbc;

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

    private Routing() {}

    /** Whether it is one of Spring's routing ones, or the application has overridden how it gives connections. */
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
        var giver = method.getDeclaringClass();
        var parent = giver.getSuperclass();
        if (parent != null
                && DataSource.class.isAssignableFrom(parent)
                && !parent.getPackageName().equals(giver.getPackageName())) {
            return true;
        }
        var target = database instanceof DelegatingDataSource proxy ? proxy.getTargetDataSource() : null;
        return target != null && isOverridden(target);
    }

    /** The present targets of one of Spring's routing ones; none for any other. */
    public static List<DataSource> targets(DataSource database) {
        return routerIn(database).stream()
                .flatMap(router -> Stream.concat(
                        Stream.ofNullable(router.getResolvedDefaultDataSource()),
                        router.getResolvedDataSources().values().stream()))
                .flatMap(target -> hasTargets(target) ? targets(target).stream() : Stream.of(target))
                .distinct()
                .toList();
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
