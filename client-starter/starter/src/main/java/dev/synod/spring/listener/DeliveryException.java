package dev.synod.spring.listener;

import org.jspecify.annotations.Nullable;

/** Thrown if a listener's method throws or cannot be called, or if its transaction cannot commit. */
public final class DeliveryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public DeliveryException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
