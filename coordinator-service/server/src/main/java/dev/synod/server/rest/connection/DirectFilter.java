package dev.synod.server.rest.connection;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.method.HandlerMethod;

/**
 * Does the work of a servlet filter for {@link DirectRequests}. It refuses nothing itself: a request that it does not
 * accept is left to Tomcat, and so to the servlet filter.
 *
 * <p>An event loop may call all methods, so they must not block.
 */
public interface DirectFilter {

    /** Whether the request may pass, by its header. Its body has not been parsed yet. */
    boolean accepts(HttpServletRequest request);

    /**
     * Whether an accepted request may reach this endpoint. The request has Spring MVC's attributes for the endpoint and
     * for the variables of its path.
     *
     * @param body as the endpoint gets it; null if there is none
     */
    default boolean allows(HttpServletRequest request, HandlerMethod endpoint, @Nullable Object body) {
        return true;
    }

    /** Called when the endpoint has set its headers, and before they are written. */
    default void addHeaders(HttpServletRequest request, HttpServletResponse response) {}

    /** Called once for each request that has begun, also if its client has gone. */
    default void ended(HttpServletRequest request, HttpServletResponse response) {}
}
