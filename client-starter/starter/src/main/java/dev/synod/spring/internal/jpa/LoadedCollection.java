package dev.synod.spring.internal.jpa;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.collection.spi.PersistentIdentifierBag;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/** A collection that a session has read, in the three states of a {@link LoadedEntity}. */
@SuppressWarnings("removal") // nothing else gives the Type of elements and keys
final class LoadedCollection {

    /** The fields in which Hibernate's collections keep their elements. */
    private static final Set<String> ELEMENTS = Set.of("bag", "collection", "list", "set", "map");

    private final PersistentCollection<?> own;
    private final CollectionEntry entry;
    private final CollectionPersister persister;
    private final Sessions sessions;

    /** The same collection in the second session; null if its owner was deleted. */
    private final @Nullable PersistentCollection<?> again;

    private final List<Object> current;
    private final List<Object> loaded;
    private final boolean hasUnflushedChanges;
    private List<Object> stored;

    private LoadedCollection(
            PersistentCollection<?> own, boolean isReplaced, @Nullable Object inRow, Sessions sessions) {
        this.own = own;
        this.sessions = sessions;
        entry = sessions.first().getPersistenceContextInternal().getCollectionEntry(own);
        persister = Objects.requireNonNull(entry.getLoadedPersister());
        again = persistent(inRow, sessions.second()).orElse(null);
        current = rows(own.getValue());
        loaded = own.getStoredSnapshot() == null ? current : rows(own.getStoredSnapshot());
        stored = loaded;
        hasUnflushedChanges = isReplaced || !counts(current).equals(counts(loaded));
    }

    /** Empty if it was never read: it is then read when it is used. */
    static Optional<LoadedCollection> of(
            @Nullable Object now, @Nullable Object before, @Nullable Object inRow, Sessions sessions) {
        var kept = persistent(now, sessions.first());
        return kept.or(() -> persistent(before, sessions.first()))
                .filter(PersistentCollection::wasInitialized)
                .map(own -> new LoadedCollection(own, kept.isEmpty(), inRow, sessions));
    }

    /** Empty for a collection that the application has created and that was never flushed. */
    private static Optional<PersistentCollection<?>> persistent(@Nullable Object value, SessionImplementor session) {
        var context = session.getPersistenceContextInternal();
        return Optional.ofNullable(value)
                .<PersistentCollection<?>>map(
                        it -> it instanceof PersistentCollection<?> wrapper ? wrapper : context.getCollectionHolder(it))
                .filter(it -> context.getCollectionEntry(it) != null)
                .filter(it -> context.getCollectionEntry(it).getLoadedPersister() != null);
    }

    /** Lets the first {@link #read} of a collection of this kind read this one too. */
    void queue() {
        if (again != null && !again.wasInitialized()) {
            var context = sessions.second().getPersistenceContextInternal();
            context.getBatchFetchQueue().addBatchLoadableCollection(again, context.getCollectionEntry(again));
        }
    }

    void read() {
        if (again != null) {
            again.forceInitialization();
            stored = rows(again.getValue());
        }
    }

    boolean hasUnflushedChanges() {
        return hasUnflushedChanges;
    }

    boolean hasChanged() {
        boolean isOrdered = own instanceof List && (persister.hasOrdering() || persister.hasManyToManyOrdering());
        return isOrdered ? !stored.equals(loaded) : !counts(stored).equals(counts(loaded));
    }

    /**
     * Whether both the application and the database have changed it. The rows of an inverse side may be the
     * application's own: it persists a child, which is inserted at once, and adds it to its parent.
     */
    boolean hasConflict() {
        var now = counts(current);
        var before = counts(loaded);
        var inRows = counts(stored);
        return hasUnflushedChanges
                && Stream.concat(loaded.stream(), stored.stream())
                        .filter(row -> !inRows.getOrDefault(row, 0).equals(before.getOrDefault(row, 0)))
                        .anyMatch(row -> !persister.isInverse() || inRows.containsKey(row) != now.containsKey(row));
    }

    void requireUpdatable(String remedy) {
        if (hasChanged() && !isUpdatable()) {
            throw new IllegalStateException(persister.getRole() + " was loaded before the lock and has changed since."
                    + " An array or a bag with @CollectionId cannot be refreshed. " + remedy);
        }
    }

    private boolean isUpdatable() {
        return !persister.isArray() && !(own instanceof PersistentIdentifierBag);
    }

    /**
     * Gives it the stored elements. It stays the same object, and a loop of the caller goes on over the old ones. A set
     * is also filled again if it has the same elements, since their hash codes may have changed.
     */
    void update() {
        if (again == null || hasUnflushedChanges || !(hasChanged() || own instanceof Set)) {
            return;
        }
        var elements = new ArrayList<@Nullable Object>();
        if (again instanceof Map<?, ?> map) {
            map.forEach((key, value) -> elements.add(
                    new @Nullable Object[] {sessions.adopt(key, persister.getIndexType(), null), adopt(value)}));
        } else if (hasChanged()) {
            ((Collection<?>) again).forEach(element -> elements.add(adopt(element)));
        } else {
            elements.addAll((Collection<?>) own);
        }
        // Hibernate asserts that it fills an empty collection.
        ReflectionUtils.doWithFields(
                own.getClass(),
                field -> {
                    ReflectionUtils.makeAccessible(field);
                    field.set(own, null);
                },
                field -> ELEMENTS.contains(field.getName()));
        own.beginRead();
        own.injectLoadedState(persister.getAttributeMapping(), elements);
        own.endRead();
        entry.postInitialize(own, sessions.first());
    }

    private @Nullable Object adopt(@Nullable Object element) {
        return sessions.adopt(element, persister.getElementType(), null);
    }

    /** The columns of each element and of its index. Hibernate's snapshot of a set is a map. */
    private List<Object> rows(Object elements) {
        var rows = new ArrayList<Object>();
        if (elements instanceof Map<?, ?> map && own instanceof Map) {
            map.forEach((key, value) -> rows.add(List.of(sessions.columns(key, persister.getIndexType()), row(value))));
            return rows;
        }
        Collection<?> values = elements instanceof Map<?, ?> map
                ? map.values()
                : elements instanceof Collection<?> all ? all : Arrays.asList(ObjectUtils.toObjectArray(elements));
        for (var element : values) {
            rows.add(persister.hasIndex() ? List.of(rows.size(), row(element)) : row(element));
        }
        return rows;
    }

    private Object row(@Nullable Object element) {
        return sessions.columns(element, persister.getElementType());
    }

    private static Map<Object, Integer> counts(List<Object> rows) {
        var counts = new HashMap<Object, Integer>();
        rows.forEach(row -> counts.merge(row, 1, Integer::sum));
        return counts;
    }
}
