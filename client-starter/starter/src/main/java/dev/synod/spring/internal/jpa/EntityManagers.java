package dev.synod.spring.internal.jpa;

import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.hibernate.Session;
import org.hibernate.Version;
import org.hibernate.engine.spi.SessionImplementor;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.util.ClassUtils;

/**
 * What a lock needs of the entity managers that Spring binds to a thread. Each method takes any bound resource. Loaded
 * only if Spring's JPA is on the class path.
 */
public final class EntityManagers {

    private static final boolean HAS_HIBERNATE =
            ClassUtils.isPresent("org.hibernate.engine.spi.SessionImplementor", EntityManagers.class.getClassLoader());

    /** The session's property with the tokens that were stored before it last read its entities. */
    private static final String TOKENS = EntityManagers.class.getName() + ".TOKENS";

    private static final int NEWEST_TESTED = 7;
    private static final Pattern MAJOR = Pattern.compile("\\d{1,2}(?=\\.)");

    private EntityManagers() {}

    public static boolean isOne(Object resource) {
        return resource instanceof EntityManagerHolder;
    }

    /**
     * Gives each loaded entity the state that the database has, and stops reading from the second-level cache.
     *
     * @param tokens those that are in their guard rows now
     * @param remedy what the user can do if the entities cannot be refreshed
     * @throws IllegalStateException if they cannot
     * @throws org.springframework.dao.OptimisticLockingFailureException if it would overwrite unflushed changes
     */
    public static void refresh(Object resource, Map<String, Long> tokens, Versions versions, String remedy) {
        var session = hibernate(resource).orElseThrow(() -> new IllegalStateException("the lock is acquired while an"
                + " EntityManager is open, and only Hibernate's entities can be refreshed. " + remedy));
        bypassCache(session);
        if (isTestedRelease()) {
            EntityRefresh.of((SessionImplementor) session, versions, remedy);
        } else if (((Session) session).getStatistics().getEntityCount() > 0) {
            throw new IllegalStateException("entities were loaded before the lock or the fencing token, and this"
                    + " release of Synod cannot refresh those of Hibernate " + Version.getVersionString() + ". "
                    + remedy);
        }
        var known = knownTokens(session);
        known.putAll(tokens);
        session.setProperty(TOKENS, known);
    }

    /**
     * A refresh changes Hibernate's inner state, whose meaning may differ in the next major release. In a shaded jar,
     * Hibernate 6 does not know its own number.
     */
    private static boolean isTestedRelease() {
        var major = MAJOR.matcher(Version.getVersionString());
        return !major.lookingAt() || Integer.parseInt(major.group()) <= NEWEST_TESTED;
    }

    /** Whether it is Hibernate's, and was not refreshed since one of these tokens was stored. */
    public static boolean isOlderThan(Object resource, Map<String, Long> tokens) {
        return !tokens.isEmpty()
                && hibernate(resource)
                        .filter(session -> !knownTokens(session).entrySet().containsAll(tokens.entrySet()))
                        .isPresent();
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Long> knownTokens(EntityManager session) {
        return (Map<String, Long>) session.getProperties().getOrDefault(TOKENS, new HashMap<>());
    }

    /** Returns its connection to the pool, unless a transaction or an open stream of results uses it. */
    public static void releaseIdleConnection(Object resource) {
        var session = hibernate(resource).filter(any -> isTestedRelease());
        if (session.isPresent() && !((SessionImplementor) session.get()).isTransactionInProgress()) {
            var connection = ((SessionImplementor) session.get()).getJdbcCoordinator().getLogicalConnection();
            if (!connection.getResourceRegistry().hasRegisteredResources()) {
                connection.manualDisconnect();
            }
        }
    }

    /** Lets each entity manager that is created under a lock bypass the second-level cache. */
    public static BeanPostProcessor bypassingCaches(BooleanSupplier isUnderLock) {
        return new BeanPostProcessor() {
            @Override
            @SuppressWarnings("unchecked")
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof AbstractEntityManagerFactoryBean factory) {
                    // Spring has no getter for the application's own initializer, which must stay.
                    var own = (Consumer<EntityManager>)
                            new DirectFieldAccessor(factory).getPropertyValue("entityManagerInitializer");
                    Consumer<EntityManager> bypass = entities -> {
                        if (isUnderLock.getAsBoolean()) {
                            bypassCache(entities);
                        }
                    };
                    factory.setEntityManagerInitializer(own == null ? bypass : own.andThen(bypass));
                }
                return bean;
            }
        };
    }

    /** The cache of this process does not hear of the commits of others. */
    private static void bypassCache(EntityManager entities) {
        // As properties: Hibernate's find ignores setCacheRetrieveMode.
        entities.setProperty("jakarta.persistence.cache.retrieveMode", CacheRetrieveMode.BYPASS);
        entities.setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.REFRESH);
        if (HAS_HIBERNATE) {
            MultiLoadListener.addTo(entities);
        }
    }

    /** Hibernate's own session behind Spring's proxy. No signature names its type, since Hibernate may be absent. */
    private static Optional<EntityManager> hibernate(Object resource) {
        return HAS_HIBERNATE
                        && resource instanceof EntityManagerHolder holder
                        && holder.getEntityManager().getDelegate() instanceof SessionImplementor session
                ? Optional.of((EntityManager) (Object) session)
                : Optional.empty();
    }
}
