package dev.synod.spring.internal.jpa;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hibernate.CacheMode;
import org.hibernate.FlushMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.exception.SQLGrammarException;
import org.hibernate.internal.FilterImpl;

/**
 * Gives the entities of a session the state that the database has. A second session on the same connection reads them
 * again, with one query for each type and for each kind of loaded collection. What differs is copied.
 *
 * <p>Hibernate's own {@code refresh} would not do. It makes a query for each entity, cascades to entities with
 * unflushed changes, and replaces collections that the caller still has.
 */
final class EntityRefresh {

    /** Each grant reads them all, so a loop that takes a lock for each entity has quadratic costs. */
    static final int MOST = 1_000;

    private EntityRefresh() {}

    /** Changes no entity if it throws. */
    static void of(SessionImplementor session, Versions versions, String remedy) {
        var entries = entries(session);
        if (entries.size() > MOST) {
            throw new IllegalStateException("the EntityManager has loaded " + entries.size() + " entities before the"
                    + " lock or the fencing token, and at most " + MOST + " are refreshed. Call flush() and clear() on"
                    + " it first. " + remedy);
        }
        if (!entries.isEmpty()) {
            session.doWork(connection -> {
                try (var second = secondSession(session, connection)) {
                    refresh(entries, new Sessions(session, second.unwrap(SessionImplementor.class)), versions, remedy);
                } catch (SQLGrammarException unreadable) {
                    throw new IllegalStateException("an entity that was loaded before the lock cannot be read by its"
                            + " id, so it cannot be refreshed. Detach it first. " + remedy, unreadable);
                }
            });
        }
    }

    /** The entities that have a row, as far as the session knows, and that a {@code find} would return. */
    @SuppressWarnings("ReferenceEquality")
    private static List<Map.Entry<Object, EntityEntry>> entries(SessionImplementor session) {
        var context = session.getPersistenceContextInternal();
        return Stream.of(context.reentrantSafeEntityEntries())
                .filter(one -> one.getValue().isExistsInDatabase() && one.getValue().getStatus() != Status.LOADING)
                .filter(one -> context.getEntity(one.getValue().getEntityKey()) == one.getKey())
                .toList();
    }

    /** Sees what the first one sees. It keeps out of the second-level cache: the rows may not be committed. */
    private static Session secondSession(SessionImplementor first, Connection connection) {
        SessionFactory factory = first.getFactory();
        var options = factory.withOptions().connection(connection).flushMode(FlushMode.MANUAL);
        var tenant = first.getTenantIdentifierValue();
        var second = (tenant == null ? options : options.tenantIdentifier(tenant)).openSession();
        second.setCacheMode(CacheMode.IGNORE);
        second.setFetchBatchSize(MOST);
        first.getLoadQueryInfluencers().getEnabledFilters().forEach((name, filter) -> {
            if (second.getEnabledFilter(name) == null) {
                var same = second.enableFilter(name);
                for (var parameter : first.getFactory().getFilterDefinition(name).getParameterNames()) {
                    var value = ((FilterImpl) filter).getParameter(parameter);
                    if (value instanceof Collection<?> values) {
                        same.setParameterList(parameter, values);
                    } else if (value != null) { // otherwise it has a resolver
                        same.setParameter(parameter, value);
                    }
                }
            }
        });
        return second;
    }

    private static void refresh(
            List<Map.Entry<Object, EntityEntry>> entries, Sessions sessions, Versions versions, String remedy) {
        loadMissing(entries, sessions.second());
        var entities = entries.stream()
                .map(one -> new LoadedEntity(one.getKey(), one.getValue(), sessions, versions))
                .toList();
        var collections = entities.stream().flatMap(entity -> entity.collections().stream()).toList();
        // Otherwise a batch would also read the collections that the caller has never opened.
        sessions.second().getPersistenceContextInternal().getBatchFetchQueue().clear();
        collections.forEach(LoadedCollection::queue);
        collections.forEach(LoadedCollection::read);
        entities.forEach(entity -> entity.requireNoConflict(remedy));

        var changed = entities.stream().filter(LoadedEntity::hasChanged).toList();
        if (!changed.isEmpty() || collections.stream().anyMatch(LoadedCollection::hasChanged)) {
            loadMissing(entries(sessions.second()), sessions.first()); // new elements and associations
            changed.forEach(LoadedEntity::update);
            collections.forEach(LoadedCollection::update);
            changed.forEach(LoadedEntity::afterUpdate);
        }
    }

    /** Loads the entities of another session, with one query for each type that an earlier one has not joined. */
    @SuppressWarnings("removal") // Hibernate 6 has no findMultiple
    private static void loadMissing(List<Map.Entry<Object, EntityEntry>> entities, SessionImplementor into) {
        var byType = new LinkedHashMap<Class<?>, List<EntityEntry>>();
        for (var one : entities) {
            byType.computeIfAbsent(one.getValue().getPersister().getMappedClass(), type -> new ArrayList<>())
                    .add(one.getValue());
        }
        byType.forEach((type, entries) -> {
            var ids = entries.stream()
                    .filter(entry -> !into.getPersistenceContextInternal().containsEntity(entry.getEntityKey()))
                    .map(EntityEntry::getId)
                    .toList();
            if (!ids.isEmpty()) {
                into.byMultipleIds(type)
                        .with(into.getCacheMode())
                        .withBatchSize(Math.min(ids.size(), MOST))
                        .multiLoad(ids);
            }
        });
    }
}
