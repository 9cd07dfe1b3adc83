package dev.synod.spring.listener;

/** Thrown if a stored cursor is not where its reader left it, for example after the database lost its last commits. */
final class CursorChangedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    CursorChangedException(String topic) {
        super("its cursor in " + topic + " is not where it left it");
    }
}
