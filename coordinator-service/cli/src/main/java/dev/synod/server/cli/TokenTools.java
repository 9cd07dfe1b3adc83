package dev.synod.server.cli;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates tokens for callers. The command line knows only this interface, not the form of the callers file. */
@FunctionalInterface
public interface TokenTools {

    /**
     * Creates a token, and its entry for the callers file.
     *
     * @throws IllegalArgumentException if an instance could not read the entry; the message says what to change
     */
    Created create(String caller, List<String> rights, Optional<Instant> expires);

    /** A new token. The entry contains only its hash. */
    record Created(String secret, String entry) {}
}
