package dev.synod.server.rest.http;

import dev.synod.service.Result;

/**
 * A check of requests. Each bean of this type sees each request of the API's port, in the beans' order, until one
 * refuses it. An event loop may call all methods.
 */
public interface RequestCheck {

    /** What a check has found. */
    sealed interface Verdict {

        Verdict PASSED = new Passed();
        Verdict NEEDS_THREAD = new NeedsThread();

        /** The next check follows. */
        record Passed() implements Verdict {}

        /** The check would block, and {@link RestRequest#mayWait} is false. It is called again in a thread. */
        record NeedsThread() implements Verdict {}

        /** The request gets this answer. */
        record Refused(Result<?> answer) implements Verdict {}
    }

    /**
     * Checks a request. If it has no {@link RestRequest#endpoint}, it is for a page, or is refused after all checks.
     *
     * @throws InvalidRequestException to refuse it with a problem
     */
    Verdict check(RestRequest request, RestResponse response);

    /** Called once before the headers are sent, also if the request is malformed or an earlier check has refused it. */
    default void answering(RestRequest request, RestResponse response) {}

    /** False if the request has no credentials that would pass. It must not change the request. */
    default boolean knowsSender(RestRequest request) {
        return true;
    }
}
