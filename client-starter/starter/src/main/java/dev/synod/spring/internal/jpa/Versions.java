package dev.synod.spring.internal.jpa;

/** What a refresh does with the {@code @Version} of an entity whose row has a newer one. */
public enum Versions {

    /** The entity keeps its own, so JPA rejects a write: the caller may have computed it from the old values. */
    KEEP,

    /** The entity gets that of its row, unless it has an optimistic lock mode. */
    REFRESH
}
