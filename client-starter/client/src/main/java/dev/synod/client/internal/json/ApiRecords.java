package dev.synod.client.internal.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.Relation;
import dev.synod.api.clock.VectorClock;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the API's records to the values of {@link PlainJson} and back, as the server's mapper does. A component of
 * the type {@code Object} is the data of an event, and stays as it is.
 */
public final class ApiRecords {

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            return Shape.of(type);
        }
    };

    private ApiRecords() {}

    /** The fields of a request. Absent ones are left out. */
    public static @Nullable Object request(Object body) {
        return plain(body, false);
    }

    /** The fields of an answer. Absent ones are null, unless their record leaves them out. */
    public static @Nullable Object answer(Object body) {
        return plain(body, true);
    }

    private static @Nullable Object plain(@Nullable Object value, boolean hasNulls) {
        if (value instanceof Optional<?> optional) {
            return plain(optional.orElse(null), hasNulls);
        } else if (value instanceof List<?> elements) {
            var plain = new ArrayList<@Nullable Object>(elements.size());
            elements.forEach(element -> plain.add(plain(element, hasNulls)));
            return plain;
        } else if (value instanceof Map<?, ?> fields) {
            var plain = new LinkedHashMap<Object, @Nullable Object>();
            fields.forEach((name, field) -> plain.put(name, plain(field, hasNulls)));
            return plain;
        } else if (value instanceof Enum<?> constant) {
            return word(constant);
        } else if (value instanceof Instant || value instanceof CausalContext) {
            return value.toString();
        } else if (value instanceof LamportClock clock) {
            return clock.time();
        } else if (value instanceof VectorClock clock) {
            return clock.components();
        }
        return value instanceof Record ? fields(value, hasNulls) : value;
    }

    private static String word(Enum<?> constant) {
        return constant instanceof Relation relation ? relation.word() : constant.name();
    }

    private static Map<Object, @Nullable Object> fields(Object record, boolean hasNulls) {
        var fields = new LinkedHashMap<Object, @Nullable Object>();
        for (var part : SHAPES.get(record.getClass()).parts()) {
            var given = part.of(record);
            var value = part.type() == Object.class && !part.isUnwrapped() ? given : plain(given, hasNulls);
            if (part.isUnwrapped() && value instanceof Map<?, ?> inner) {
                fields.putAll(inner);
            } else if (value != null || (hasNulls && !part.isLeftOut())) {
                fields.put(part.name(), value);
            }
        }
        return fields;
    }

    /**
     * Makes a record, or an array of records. Fields that it does not know are ignored.
     *
     * @throws IllegalArgumentException if the value is none
     */
    public static <T> T read(@Nullable Object plain, Class<T> type) {
        if (plain == null) {
            throw new IllegalArgumentException("null is no " + type.getSimpleName());
        }
        try {
            return type.cast(ofClass(plain, type));
        } catch (ClassCastException | ArithmeticException | DateTimeException | ReflectiveOperationException unlike) {
            throw new IllegalArgumentException("not a valid " + type.getSimpleName(), unlike);
        }
    }

    private static @Nullable Object typed(@Nullable Object plain, Type type) throws ReflectiveOperationException {
        if (!(type instanceof ParameterizedType generic)) {
            return plain == null ? null : ofClass(plain, (Class<?>) type);
        }
        var arguments = generic.getActualTypeArguments();
        var content = arguments[arguments.length - 1];
        if (generic.getRawType() == Optional.class) {
            return Optional.ofNullable(typed(plain, content));
        } else if (plain == null) {
            return null;
        }
        return generic.getRawType() == List.class ? elements(plain, content) : entries(plain, content);
    }

    private static List<@Nullable Object> elements(Object plain, Type type) throws ReflectiveOperationException {
        var elements = new ArrayList<@Nullable Object>();
        for (var element : (List<?>) plain) {
            elements.add(typed(element, type));
        }
        return elements;
    }

    private static Map<Object, @Nullable Object> entries(Object plain, Type type) throws ReflectiveOperationException {
        var entries = new LinkedHashMap<Object, @Nullable Object>();
        for (var entry : ((Map<?, ?>) plain).entrySet()) {
            entries.put(entry.getKey(), typed(entry.getValue(), type));
        }
        return entries;
    }

    private static Object ofClass(Object plain, Class<?> type) throws ReflectiveOperationException {
        if (type == long.class || type == Long.class) {
            return whole(plain);
        } else if (type == int.class || type == Integer.class) {
            return Math.toIntExact(whole(plain));
        } else if (type == Instant.class) {
            return Instant.parse((String) plain);
        } else if (type == CausalContext.class) {
            return CausalContext.parse((String) plain);
        } else if (type == LamportClock.class) {
            return new LamportClock(whole(plain));
        } else if (type == VectorClock.class) {
            var counts = new LinkedHashMap<String, Long>();
            ((Map<?, ?>) plain).forEach((process, count) -> counts.put((String) process, whole(count)));
            return VectorClock.from(counts);
        } else if (type.isEnum()) {
            return Stream.of(type.getEnumConstants())
                    .filter(constant -> word((Enum<?>) constant).equals(plain))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("not a " + type.getSimpleName()));
        } else if (type.isArray()) {
            var elements = elements(plain, type.componentType());
            return elements.toArray((Object[]) Array.newInstance(type.componentType(), elements.size()));
        } else if (type.isRecord()) {
            return SHAPES.get(type).make((Map<?, ?>) plain);
        }
        return type == boolean.class ? Boolean.class.cast(plain) : type.cast(plain);
    }

    private static long whole(@Nullable Object plain) {
        if (!(plain instanceof Integer || plain instanceof Long)) {
            throw new IllegalArgumentException("not a whole number of 64 bits");
        }
        return ((Number) plain).longValue();
    }

    private record Shape(Constructor<?> constructor, List<Part> parts) {

        static Shape of(Class<?> type) {
            var components = type.getRecordComponents();
            try {
                var constructor = type.getDeclaredConstructor(
                        Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return new Shape(constructor, Stream.of(components).map(Part::describe).toList());
            } catch (NoSuchMethodException impossible) {
                throw new LinkageError(type + " has no canonical constructor", impossible);
            }
        }

        Object make(Map<?, ?> fields) throws ReflectiveOperationException {
            var values = new ArrayList<@Nullable Object>(parts.size());
            for (var part : parts) {
                values.add(typed(fields.get(part.name()), part.type()));
            }
            return constructor.newInstance(values.toArray());
        }
    }

    /** @param isLeftOut whether an answer has no field for it if it is absent */
    private record Part(String name, Type type, Method accessor, boolean isLeftOut, boolean isUnwrapped) {

        static Part describe(RecordComponent component) {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            var renamed = accessor.getAnnotation(JsonProperty.class);
            return new Part(
                    renamed == null ? component.getName() : renamed.value(),
                    component.getGenericType(),
                    accessor,
                    accessor.isAnnotationPresent(JsonInclude.class)
                            || component.getDeclaringRecord().isAnnotationPresent(JsonInclude.class),
                    accessor.isAnnotationPresent(JsonUnwrapped.class));
        }

        @Nullable Object of(Object record) {
            try {
                return accessor.invoke(record);
            } catch (ReflectiveOperationException impossible) {
                throw new LinkageError("cannot call " + accessor, impossible);
            }
        }
    }
}
