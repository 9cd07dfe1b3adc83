package dev.synod.spring.internal.jpa;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Blob;
import java.sql.Clob;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.EntityKey;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.proxy.HibernateProxy;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/**
 * Two sessions that have loaded the same rows. Compares their values, and moves values from the second to the first.
 *
 * @param first the application's session
 * @param second has just read the rows again
 */
record Sessions(SessionImplementor first, SessionImplementor second) {

    /** The value of either session in parts that {@code equals} compares. Collections are left out. */
    List<@Nullable Object> columns(@Nullable Object value, Type type) {
        var columns = new ArrayList<@Nullable Object>();
        if (type instanceof ComponentType component) {
            var parts = component.getPropertyValues(value);
            for (int i = 0; i < component.getSubtypes().length; i++) {
                columns.addAll(columns(parts[i], component.getSubtypes()[i]));
            }
        } else if (!type.isCollectionType()) {
            columns.add(value == null ? null : type.isAssociationType() ? key(value) : new Column(value, type, first));
        }
        return columns;
    }

    /**
     * Whether the database may have stored the first value as the second. It rounds times and decimals. And each read
     * gives another {@code Blob} or {@code Clob}, whose content may be too large to compare.
     */
    boolean isStoredAs(@Nullable Object written, @Nullable Object stored, Type type) {
        var before = columns(written, type);
        var after = columns(stored, type);
        for (int i = 0; i < before.size(); i++) {
            boolean mayBeSame = before.get(i) instanceof Column exact
                    && after.get(i) instanceof Column column
                    && (isRounded(exact.value(), column.value()) || isLargeObject(column.value()));
            if (!mayBeSame && !Objects.equals(before.get(i), after.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLargeObject(Object value) {
        return value instanceof Blob || value instanceof Clob;
    }

    private static boolean isRounded(Object written, Object stored) {
        if (written instanceof BigDecimal exact && stored instanceof BigDecimal rounded) {
            return exact.setScale(rounded.scale(), RoundingMode.HALF_UP).compareTo(rounded) == 0;
        }
        if (instant(written) instanceof Temporal exact
                && instant(stored) instanceof Temporal rounded
                && rounded.isSupported(ChronoField.NANO_OF_SECOND)) {
            var error = Duration.between(exact, rounded).abs();
            return LongStream.of(1_000, 1_000_000, 1_000_000_000)
                    .anyMatch(unit -> rounded.get(ChronoField.NANO_OF_SECOND) % unit == 0
                            && error.compareTo(Duration.ofNanos(unit)) < 0);
        }
        return false;
    }

    @SuppressWarnings("JavaUtilDate")
    private static Object instant(Object value) {
        return value instanceof Date date ? Instant.ofEpochMilli(date.getTime()) : value;
    }

    /**
     * A value of the second session as the first must have it: with its own entities and collections.
     *
     * @param current what the first session has in its place. An embedded object is changed, since the caller may have
     *     it
     */
    @Nullable Object adopt(@Nullable Object stored, Type type, @Nullable Object current) {
        if (type.isCollectionType()) {
            return current;
        }
        if (stored != null && type instanceof ComponentType component) {
            var target = stored.getClass().isInstance(current) ? current : null;
            @Nullable Object[] parts = component.getPropertyValues(stored);
            var own = component.getPropertyValues(target);
            for (int i = 0; i < component.getSubtypes().length; i++) {
                parts[i] = adopt(parts[i], component.getSubtypes()[i], own[i]);
            }
            return component.replacePropertyValues(target == null ? stored : target, parts, first);
        }
        if (stored != null && type.isAssociationType() && key(stored) instanceof EntityKey key) {
            // What was loaded must stay readable when the session has closed.
            boolean isEager = Hibernate.isInitialized(stored) || (current != null && Hibernate.isInitialized(current));
            return first.internalLoad(key.getEntityName(), key.getIdentifier(), isEager, false);
        }
        return stored;
    }

    /** Loads no proxy. A new entity without an id equals no other. */
    private Object key(Object entity) {
        var proxy = HibernateProxy.extractLazyInitializer(entity);
        var persister = proxy == null
                ? first.getEntityPersister(null, entity)
                : first.getFactory().getMappingMetamodel().getEntityDescriptor(proxy.getEntityName());
        var id = proxy == null ? persister.getIdentifier(entity, first) : proxy.getInternalIdentifier();
        return id == null ? new Object() : first.generateEntityKey(id, persister);
    }

    /** A basic value. A mutable one, such as a converted class or JSON, may have no {@code equals} of its own. */
    private record Column(Object value, Type type, SessionImplementor session) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Column that
                    && (type.isEqual(value, that.value)
                            || (type.isMutable() && Objects.deepEquals(serialized(), that.serialized())));
        }

        private @Nullable Object serialized() {
            return type.disassemble(value, session, null);
        }

        @Override
        public int hashCode() {
            return type.isMutable() ? 0 : type.getHashCode(value);
        }
    }
}
