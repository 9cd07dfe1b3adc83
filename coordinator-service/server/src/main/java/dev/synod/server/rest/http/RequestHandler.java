package dev.synod.server.rest.http;

import dev.synod.service.Deferred;

/** Answers the requests of a port. Its event loop calls both methods, so they must not block. */
public interface RequestHandler {

    /** Writes the answer in the last step, whose value means nothing. */
    Deferred<?> serve(RestRequest request, RestResponse response);

    /** Whether the request comes from a known caller, and so may have one of the last slots. */
    default boolean isKnown(RestRequest request) {
        return true;
    }
}
