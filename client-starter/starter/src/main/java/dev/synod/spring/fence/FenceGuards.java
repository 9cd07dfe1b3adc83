package dev.synod.spring.fence;

import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.jdbc.Schemas;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Finds the guard for each fenced method: the one in the database of its transactions. An application with several
 * databases may have several {@link FenceGuard} beans.
 *
 * @hidden
 */
public final class FenceGuards {

    private final ConfigurableListableBeanFactory beans;
    private final Map<Method, FenceGuard> byMethod = new ConcurrentHashMap<>();
    private final Map<Method, Raise.Sync> syncs = new ConcurrentHashMap<>();
    private final Map<Method, Optional<TransactionTemplate>> suspensions = new ConcurrentHashMap<>();

    public FenceGuards(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /**
     * The guard of a method in its target class.
     *
     * @throws MisusedAnnotationException if there is none for its transactions
     */
    FenceGuard of(Method method, Class<?> target) {
        var known = byMethod.get(method);
        return known != null ? known : byMethod.computeIfAbsent(method, one -> find(one, target));
    }

    /**
     * Checks at start-up that the method's guard can work. Only warns if the database does not answer.
     *
     * @throws MisusedAnnotationException if there is no guard, or no table
     */
    void check(Method method, Class<?> target) {
        var table = of(method, target).table();
        if (table.isMissing("name, token")) {
            throw new MisusedAnnotationException(
                    method,
                    "is @Fenced, but the database of its transactions has no usable table synod_fence in the schema "
                            + table.schemaName(),
                    "Create the table with your migrations, or set synod.client.fence.initialize=always. If it is in"
                            + " another schema, set " + Schemas.SETTING + ", or pass the schema to your own"
                            + " FenceGuard bean.");
        }
    }

    /** When the method's token must reach the disk. A read-only transaction syncs nothing, and makes no last check. */
    Raise.Sync sync(Method method, Class<?> target) {
        return syncs.computeIfAbsent(method, one -> attribute(one, target)
                .filter(transaction -> !transaction.isReadOnly())
                .map(writing -> Raise.Sync.WITH_THE_WORK)
                .orElse(Raise.Sync.AT_ONCE));
    }

    /** Runs the work without the caller's transaction, if the method would suspend that to begin its own. */
    void suspendingAsMethod(Method method, Class<?> target, Runnable work) {
        if (!TransactionSynchronizationManager.isActualTransactionActive()) {
            work.run();
            return;
        }
        suspensions.computeIfAbsent(method, one -> suspension(one, target))
                .ifPresentOrElse(suspended -> suspended.executeWithoutResult(none -> work.run()), work);
    }

    private Optional<TransactionTemplate> suspension(Method method, Class<?> target) {
        return attribute(method, target)
                .filter(it -> it.getPropagationBehavior() == TransactionDefinition.PROPAGATION_REQUIRES_NEW)
                .flatMap(it -> manager(it, method))
                .filter(PlatformTransactionManager.class::isInstance)
                .map(manager -> new TransactionTemplate(
                        (PlatformTransactionManager) manager,
                        new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED)));
    }

    /** A guard in this database: a bean, or else one for the default schema. */
    FenceGuard in(DataSource database) {
        return beans.getBeanProvider(FenceGuard.class)
                .orderedStream()
                .filter(guard -> guard.isIn(database))
                .findFirst()
                .orElseGet(() -> new FenceGuard(database));
    }

    private FenceGuard find(Method method, Class<?> target) {
        var guards = beans.getBeanProvider(FenceGuard.class);
        var database = database(method, target);
        var fitting = guards.orderedStream()
                .filter(guard -> database.isEmpty() || guard.isIn(database.get()))
                .toList();
        var preferred = guards.getIfUnique();
        if (preferred != null && fitting.contains(preferred)) {
            return preferred;
        }
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        var sources = List.of(beans.getBeanNamesForType(DataSource.class));
        throw fitting.isEmpty()
                ? new MisusedAnnotationException(
                        method,
                        "is @Fenced, but no FenceGuard is in the database of its transactions. The application has the"
                                + " DataSources " + sources,
                        "Define a bean 'new FenceGuard(dataSource)' with the DataSource of the method's transaction"
                                + " manager, and create the table synod_fence there.")
                : new MisusedAnnotationException(
                        method,
                        "is @Fenced, but several FenceGuard beans fit",
                        "Put @Transactional on the method, with the name of its transaction manager, or mark one"
                                + " FenceGuard as @Primary.");
    }

    /** The DataSource of the method's transaction manager; empty if the method does not say or the manager has none. */
    Optional<DataSource> database(Method method, Class<?> target) {
        // Managers for JDBC and for JPA have this property, and no common type that says so.
        return attribute(method, target)
                .flatMap(it -> manager(it, method))
                .map(PropertyAccessorFactory::forBeanPropertyAccess)
                .filter(properties -> properties.isReadableProperty("dataSource"))
                .map(properties -> (DataSource) properties.getPropertyValue("dataSource"));
    }

    private Optional<TransactionAttribute> attribute(Method method, Class<?> target) {
        return Optional.ofNullable(beans.getBeanProvider(TransactionAttributeSource.class)
                .getIfUnique(AnnotationTransactionAttributeSource::new)
                .getTransactionAttribute(method, target));
    }

    private Optional<TransactionManager> manager(TransactionAttribute attribute, Method method) {
        var qualifier = attribute.getQualifier();
        return qualifier == null || qualifier.isEmpty()
                ? Optional.ofNullable(beans.getBeanProvider(TransactionManager.class).getIfUnique())
                : Optional.of(named(qualifier, method));
    }

    private TransactionManager named(String qualifier, Method method) {
        try {
            return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier);
        } catch (NoSuchBeanDefinitionException unknown) {
            throw new MisusedAnnotationException(
                    method,
                    "names the transaction manager '" + qualifier + "', which does not exist",
                    "Use one of " + List.of(beans.getBeanNamesForType(TransactionManager.class)) + ".");
        }
    }
}
