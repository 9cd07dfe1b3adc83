package dev.synod.server.security;

import dev.synod.api.Problem;
import java.util.Optional;

/** Whether the caller of a request that lasts may still do what it could when the request began. */
@FunctionalInterface
public interface Permission {

    /** The problem that ends the request; empty if it may go on. */
    Optional<Problem> refusal();
}
