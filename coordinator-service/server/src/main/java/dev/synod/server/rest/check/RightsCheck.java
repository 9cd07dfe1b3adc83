package dev.synod.server.rest.check;

import dev.synod.server.rest.http.ApiEndpoint;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.RestResponse;
import dev.synod.server.security.Authorization;
import dev.synod.server.security.BodyAuthorization;
import dev.synod.server.security.Caller;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Requester;

/** Checks that the caller has the right that the endpoint's {@link RequiresRight} names, also to the body's names. */
final class RightsCheck implements RequestCheck {

    @Override
    public Verdict check(RestRequest request, RestResponse response) {
        // Many commands in one request come here again, one by one.
        request.endpoint().filter(found -> !found.hasCommands()).ifPresent(endpoint -> authorize(request, endpoint));
        return Verdict.PASSED;
    }

    private static void authorize(RestRequest request, ApiEndpoint endpoint) {
        var required = endpoint.annotation(RequiresRight.class)
                .orElseThrow(() -> new IllegalStateException(endpoint.pattern() + " has no @RequiresRight"));
        var caller = request.sender()
                .orElseThrow(() -> new IllegalStateException("the request has no authenticated caller"))
                .caller();
        request.setRequester(requester(caller, required, request));
        check(caller, required, request);
        RequestContexts.session(request).ifPresent(session -> Authorization.requireSession(caller, session));
        request.body().ifPresent(body -> {
            request.setNames(BodyAuthorization.names(body));
            BodyAuthorization.check(body, caller);
        });
    }

    private static Requester requester(Caller caller, RequiresRight required, RestRequest request) {
        return new Requester(
                caller.name(),
                ApiParameter.REASON.in(request),
                (session, owner) -> required.forceable()
                        && caller.may(
                                owner.isPresent() ? Operation.FORCE_SESSIONS : Operation.OPEN_SESSIONS,
                                session.process().text()));
    }

    private static void check(Caller caller, RequiresRight required, RestRequest request) {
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

    private static String inPath(String variable, RestRequest request) {
        return variable.isEmpty()
                ? ""
                : request.variable(variable)
                        .orElseThrow(() -> new IllegalStateException("no {" + variable + "} in this endpoint's path"));
    }
}
