package dev.synod.server.security;

import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.service.Requester;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/** Checks that the caller has the right that the endpoint's {@link RequiresRight} names. */
final class AuthorizationInterceptor implements HandlerInterceptor {

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (handler instanceof HandlerMethod endpoint && endpoint.hasMethodAnnotation(ApiOperation.class)) {
            authorize(request, endpoint);
        }
        return true;
    }

    /** Throws unless the request's caller may use this endpoint of the API. */
    static void authorize(HttpServletRequest request, HandlerMethod endpoint) {
        RequiresRight required = endpoint.getMethodAnnotation(RequiresRight.class);
        if (required == null) {
            throw new IllegalStateException(endpoint + " has no @RequiresRight");
        }
        if (!Caller.hasSent(request)) {
            throw new IllegalStateException("the request has no authenticated caller");
        }
        Caller caller = Caller.of(request);
        request.setAttribute(RequestContexts.REQUESTER, requester(caller, required, request));
        check(caller, required, request);
        RequestContexts.session(request).ifPresent(session -> Authorization.requireSession(caller, session));
    }

    private static Requester requester(Caller caller, RequiresRight required, HttpServletRequest request) {
        return new Requester(
                caller.name(),
                ApiParameter.REASON.in(request),
                (session, owner) -> required.forceable()
                        && caller.may(
                                owner.isPresent() ? Operation.FORCE_SESSIONS : Operation.OPEN_SESSIONS,
                                session.process().text()));
    }

    private static void check(Caller caller, RequiresRight required, HttpServletRequest request) {
        Operation operation = required.value();
        switch (required.to()) {
            case NAME_IN_PATH -> {
                String name = inPath(operation.kind().one(), request);
                boolean isSession = operation.kind() == Operation.Resource.SESSIONS;
                Authorization.require(caller, operation, isSession ? Authorization.process(name) : name);
            }
            case WHOLE_PREFIX ->
                Authorization.requireAll(caller, operation, ApiParameter.PREFIX.in(request).orElse(""));
            // The names are not known yet. A caller without the right to any name is refused here already.
            case NAMES_IN_BODY, NAMES_IN_STATE, ANY_NAME -> Authorization.requireAny(caller, operation);
        }
    }

    private static String inPath(String variable, HttpServletRequest request) {
        if (variable.isEmpty()) {
            return "";
        }
        if (request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                && variables.get(variable) instanceof String name) {
            return name;
        }
        throw new IllegalStateException("no {" + variable + "} in the path of this endpoint");
    }
}
