package dev.synod.server.rest.http;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tells requests of the API from probes, scrapes and pages, before Spring has looked for their endpoint. */
public final class ApiPaths {

    private static final String API = "/v1/";

    private ApiPaths() {}

    /** Spring matches the decoded path, so {@code /%761/locks} is of the API too. */
    public static boolean isOfApi(HttpServletRequest request) {
        return isOfApi(request.getRequestURI()) || isOfApi(decoded(request));
    }

    private static boolean isOfApi(@Nullable String path) {
        return path != null && path.startsWith(API);
    }

    /** The decoded path, without a prefix from the settings; empty if Tomcat could not read it. */
    public static String decoded(HttpServletRequest request) {
        return Objects.requireNonNullElse(request.getPathInfo(), Objects.toString(request.getServletPath(), ""));
    }
}
