package dev.synod.spring.internal.jpa;

import static org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer.UNFETCHED_PROPERTY;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.hibernate.LockMode;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.Status;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostLoadEvent;
import org.hibernate.event.spi.PostLoadEventListener;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.ObjectOptimisticLockingFailureException;

/** An entity in three states: as it is in memory, as its session has last read or written it, and as its row is. */
final class LoadedEntity {

    private final Object entity;
    private final EntityEntry entry;
    private final EntityPersister persister;
    private final Sessions sessions;
    private final @Nullable Object[] current;
    private final @Nullable Object[] loaded;
    private final @Nullable Object[] stored;
    private final boolean isDeleted;
    private final boolean keepsVersion;
    private final List<LoadedCollection> collections = new ArrayList<>();

    /** The attributes that the application has changed. */
    private final BitSet unflushed = new BitSet();

    /** The attributes that have changed in the database, without a version that the entity keeps. */
    private final BitSet changed = new BitSet();

    /** The second session must have tried to load it. */
    LoadedEntity(Object entity, EntityEntry entry, Sessions sessions, Versions versions) {
        this.entity = entity;
        this.entry = entry;
        this.sessions = sessions;
        persister = entry.getPersister();
        current = persister.getValues(entity);
        loaded = entry.getLoadedState() == null ? current : entry.getLoadedState(); // a read-only entity has none
        var again = sessions.second().getPersistenceContextInternal().getEntity(entry.getEntityKey());
        isDeleted = !persister.getMappedClass().isInstance(again);
        stored = again == null || isDeleted ? loaded : stateOf(again);
        var types = persister.getPropertyTypes();
        for (int i = 0; i < types.length; i++) {
            if (isFetched(loaded[i]) && isFetched(current[i])) {
                var before = sessions.columns(loaded[i], types[i]);
                unflushed.set(i, !before.equals(sessions.columns(current[i], types[i])));
                changed.set(i, !before.equals(sessions.columns(stored[i], types[i])));
                findCollections(types[i], current[i], loaded[i], isDeleted ? null : stored[i]);
            }
        }
        keepsVersion = versions == Versions.KEEP
                || entry.getLockMode() == LockMode.OPTIMISTIC
                || entry.getLockMode() == LockMode.OPTIMISTIC_FORCE_INCREMENT;
        if (keepsVersion && persister.isVersioned()) {
            changed.clear(persister.getVersionMapping().getVersionAttribute().getStateArrayPosition());
        }
    }

    /** The row's values, which a {@code @PostLoad} method has not seen, with each lazy attribute that is needed. */
    private @Nullable Object[] stateOf(Object again) {
        var read = sessions.second().getPersistenceContextInternal().getEntry(again).getLoadedState();
        var state = read == null ? persister.getValues(again) : read.clone();
        for (int i = 0; i < loaded.length; i++) {
            if (isFetched(loaded[i]) && !isFetched(state[i])) {
                state[i] = ((LazyPropertyInitializer) persister)
                        .initializeLazyProperty(persister.getPropertyNames()[i], again, sessions.second());
            }
        }
        return state;
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isFetched(@Nullable Object value) {
        return value != UNFETCHED_PROPERTY;
    }

    private void findCollections(Type type, @Nullable Object now, @Nullable Object before, @Nullable Object inRow) {
        if (type.isCollectionType()) {
            LoadedCollection.of(now, before, inRow, sessions).ifPresent(collections::add);
        } else if (type instanceof ComponentType component) {
            for (int i = 0; i < component.getSubtypes().length; i++) {
                findCollections(
                        component.getSubtypes()[i],
                        component.getPropertyValues(now)[i],
                        component.getPropertyValues(before)[i],
                        component.getPropertyValues(inRow)[i]);
            }
        }
    }

    List<LoadedCollection> collections() {
        return collections;
    }

    boolean hasChanged() {
        return isDeleted || !changed.isEmpty();
    }

    private boolean hasUnflushedChanges() {
        return entry.getStatus() == Status.DELETED
                || unflushed.stream().anyMatch(this::isWritten)
                || collections.stream().anyMatch(LoadedCollection::hasUnflushedChanges);
    }

    /** A formula, the inverse side of an association or a column that the database fills is not. */
    private boolean isWritten(int attribute) {
        return persister.getPropertyUpdateability()[attribute];
    }

    /** Call this when the collections have been read. */
    void requireNoConflict(String remedy) {
        boolean hasRowChanged = isDeleted
                || changed.stream()
                        .filter(this::isWritten)
                        .anyMatch(i -> !sessions.isStoredAs(loaded[i], stored[i], persister.getPropertyTypes()[i]));
        if ((hasRowChanged && hasUnflushedChanges()) || collections.stream().anyMatch(LoadedCollection::hasConflict)) {
            throw conflict("was changed before the lock was granted, and has changed in the database too. Change it"
                    + " under the lock, or repeat the whole transaction");
        }
        if (hasRowChanged && !isDeleted && keepsVersion && persister.optimisticLockStyle().isAllOrDirty()) {
            throw conflict("has changed in the database since it was loaded. Its columns are its version, so it cannot"
                    + " get their values and keep that. Load it under the lock, repeat the whole transaction, or set"
                    + " @DistributedLock(refreshVersions = true)");
        }
        collections.forEach(collection -> collection.requireUpdatable(remedy));
    }

    private RuntimeException conflict(String problem) {
        var name = persister.getEntityName();
        return new ObjectOptimisticLockingFailureException(
                name, entry.getId(), "the entity " + name + " with id " + entry.getId() + " " + problem, null);
    }

    /** Copies what has changed in the database. */
    void update() {
        if (isDeleted) {
            // A find then asks the database. The entity stays managed, so a later change to it fails at the flush.
            sessions.first().getPersistenceContextInternal().removeEntityHolder(entry.getEntityKey());
            return;
        }
        boolean isClean = !hasUnflushedChanges();
        changed.stream().filter(i -> !unflushed.get(i)).forEach(i -> {
            var type = persister.getPropertyTypes()[i];
            var value = sessions.adopt(stored[i], type, current[i]);
            persister.setValue(entity, i, value);
            loaded[i] = type.deepCopy(value, persister.getFactory());
        });
        if (isClean && persister.isMutable()) {
            var lock = entry.getLockMode();
            var version = keepsVersion ? entry.getVersion() : persister.getVersion(entity);
            entry.postUpdate(entity, entry.getLoadedState(), version);
            entry.setLockMode(lock); // this transaction has not written the row
        }
    }

    /** Calls its {@code @PostLoad} methods, which may derive other fields. */
    void afterUpdate() {
        if (!isDeleted && !hasUnflushedChanges()) {
            var event = new PostLoadEvent(sessions.first().asEventSource())
                    .setEntity(entity)
                    .setId(entry.getId())
                    .setPersister(persister);
            var lock = entry.getLockMode();
            entry.setLockMode(LockMode.NONE); // Hibernate's own listener would force another increment
            try {
                persister.getFactory().getEventEngine().getListenerRegistry()
                        .getEventListenerGroup(EventType.POST_LOAD)
                        .fireEventOnEachListener(event, PostLoadEventListener::onPostLoad);
            } finally {
                entry.setLockMode(lock);
            }
        }
    }
}
