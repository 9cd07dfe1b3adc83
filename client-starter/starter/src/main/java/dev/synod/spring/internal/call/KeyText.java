package dev.synod.spring.internal.call;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The text of a value in a name. Equal values have the same text in each process, whatever the order of a set, the time
 * zone or the address of an object is there.
 */
final class KeyText {

    private KeyText() {}

    /** A value has no such text. The message says why, behind the value's name. */
    static final class MissingTextException extends Exception {

        private static final long serialVersionUID = 1;

        private MissingTextException(String reason) {
            super(reason);
        }
    }

    static String of(@Nullable Object value) throws MissingTextException {
        if (value == null) {
            throw new MissingTextException("is null");
        }
        if (value instanceof Optional<?> optional) {
            return of(optional.orElse(null));
        }
        if (value instanceof Map<?, ?> map) {
            return ofMap(map);
        }
        if (value instanceof Collection<?> several) {
            return joined(several, value instanceof Set<?>);
        }
        if (value.getClass().isArray()) {
            return joined(elements(value), false);
        }
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        if (value instanceof Calendar calendar) {
            return calendar.toInstant().toString();
        }
        return value instanceof Date date ? ofDate(date) : ofObject(value);
    }

    private static String ofMap(Map<?, ?> map) throws MissingTextException {
        var entries = new ArrayList<String>();
        for (var entry : map.entrySet()) {
            entries.add(of(entry.getKey()) + "=" + of(entry.getValue()));
        }
        Collections.sort(entries);
        return String.join(",", entries);
    }

    private static String joined(Collection<?> values, boolean isWithoutOrder) throws MissingTextException {
        var texts = new ArrayList<String>();
        for (var value : values) {
            texts.add(of(value));
        }
        if (isWithoutOrder) {
            Collections.sort(texts);
        }
        return String.join(",", texts);
    }

    private static List<@Nullable Object> elements(Object array) {
        var elements = new ArrayList<@Nullable Object>();
        for (int element = 0; element < Array.getLength(array); element++) {
            elements.add(Array.get(array, element));
        }
        return elements;
    }

    @SuppressWarnings("JavaUtilDate") // applications still have them
    private static String ofDate(Date date) {
        try {
            return date.toInstant().toString();
        } catch (UnsupportedOperationException withoutTime) {
            return date.toString(); // java.sql.Date and java.sql.Time, which print what they contain
        }
    }

    private static String ofObject(Object value) throws MissingTextException {
        var text = value.toString();
        if (text.equals(value.getClass().getName() + "@" + Integer.toHexString(value.hashCode()))) {
            throw new MissingTextException("is a " + value.getClass().getName()
                    + ", which has no text of its own: use one of its properties, such as its id,");
        }
        return text;
    }
}
