package dev.synod.spring.listener;

import java.io.PrintWriter;
import java.io.Writer;

/** Thrown if a listener's method throws or cannot be called, or if its transaction cannot commit. */
public final class DeliveryException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public DeliveryException(String message, Throwable cause) {
        super(message, printable(cause));
    }

    /** The cause comes from the application. If its message throws, the logger would too, and log nothing. */
    private static Throwable printable(Throwable cause) {
        try {
            cause.printStackTrace(new PrintWriter(Writer.nullWriter()));
            return cause;
        } catch (RuntimeException | StackOverflowError broken) {
            return new IllegalStateException(cause.getClass().getName() + " cannot be printed", broken);
        }
    }
}
