package dev.synod.service;

import org.jspecify.annotations.Nullable;

/** Converts the data of events to and from JSON, with the library that the caller uses. */
public interface EventJson {

    /** How deep a client's data may be nested. Jackson reads up to 500 levels by default, and an answer adds some. */
    int DEEPEST = 400;

    /**
     * Writes a client's data as bytes.
     *
     * @throws IllegalArgumentException if the data cannot be written as JSON
     */
    byte[] write(@Nullable Object data);

    /** Reads a client's data for the field {@code data} of an event. */
    @Nullable Object read(byte[] json);

    /** Converts the cluster's own data, an API record or a map, for the same field. */
    Object show(Object data);
}
