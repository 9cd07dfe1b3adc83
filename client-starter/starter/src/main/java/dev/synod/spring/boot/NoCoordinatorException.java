package dev.synod.spring.boot;

import dev.synod.client.SynodException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Thrown if the application requires a session at start-up and gets none. */
final class NoCoordinatorException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final String asked;

    /**
     * Creates the exception.
     *
     * @param heard the last failure
     * @param cause why the wait ended
     */
    NoCoordinatorException(List<URI> endpoints, Duration patience, String heard, SynodException cause) {
        super(
                "no session with Synod within " + patience.toMillis() + " ms, but synod.client.start=required"
                        + " needs one: " + heard,
                cause);
        asked = endpoints.stream().map(URI::toString).collect(Collectors.joining(", "));
    }

    /** The addresses of the coordinators; empty if a database takes their place. */
    String asked() {
        return asked;
    }
}
