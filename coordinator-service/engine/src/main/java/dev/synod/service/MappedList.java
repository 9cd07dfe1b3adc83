package dev.synod.service;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Function;

/**
 * An immutable list that converts each element when it is read. An answer can have 10,000 of them, and hundreds of
 * answers can be on their way.
 */
final class MappedList<S, T> extends AbstractList<T> implements RandomAccess {

    private final List<S> source;
    private final Function<S, T> conversion;

    /** @param source must not change */
    MappedList(List<S> source, Function<S, T> conversion) {
        this.source = source;
        this.conversion = conversion;
    }

    @Override
    public T get(int index) {
        return conversion.apply(source.get(index));
    }

    @Override
    public int size() {
        return source.size();
    }
}
