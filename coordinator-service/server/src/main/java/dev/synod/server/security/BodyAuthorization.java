package dev.synod.server.security;

import dev.synod.api.AddMemberRequest;
import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.EmptyRequest;
import dev.synod.api.FoundRequest;
import dev.synod.api.HoldRequest;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.SessionInRequest;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.TransferPresidencyRequest;
import dev.synod.api.UpgradeRequest;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.CompareStampsRequest;
import dev.synod.api.event.CursorRequest;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * Checks the rights to the names in a request's body before the endpoint runs: locks, and the processes of sessions. It
 * refuses bodies of unknown types.
 */
@ControllerAdvice
@ConditionalOnProperty(ApiSecurityConfiguration.FILE)
final class BodyAuthorization extends RequestBodyAdviceAdapter {

    private final HttpServletRequest request;

    /** @param request a proxy for the request that the current thread serves */
    BodyAuthorization(HttpServletRequest request) {
        this.request = request;
    }

    @Override
    public boolean supports(MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> converter) {
        return true;
    }

    @Override
    @SuppressWarnings("NullAway") // Spring passes the JSON value null, and then refuses it or takes it for no body
    public Object afterBodyRead(
            @Nullable Object body,
            HttpInputMessage message,
            MethodParameter parameter,
            Type type,
            Class<? extends HttpMessageConverter<?>> converter) {
        if (body != null) {
            authorize(request, body);
        }
        return body;
    }

    /** Throws unless the request's caller has the rights to the names in its body. */
    static void authorize(HttpServletRequest request, Object body) {
        var names = names(body);
        if (!names.isEmpty()) {
            request.setAttribute(AuditFilter.NAMES, names);
        }
        check(body, Caller.of(request));
    }

    /** The names of what a request is about, if they are in its body and not in its path. */
    private static List<String> names(Object body) {
        return switch (body) {
            case OpenSessionRequest open -> open.process().stream().toList();
            case MultiHoldRequest several -> locks(several).toList();
            default -> List.of();
        };
    }

    private static Stream<String> locks(MultiHoldRequest several) {
        return several.locks().orElse(List.of()).stream()
                .filter(Objects::nonNull)
                .flatMap(share -> share.lock().stream());
    }

    static void check(Object body, Caller caller) {
        switch (body) {
            case OpenSessionRequest open -> process(caller, open.process());
            case HoldRequest hold -> owner(caller, hold.session(), hold.process(), hold.open());
            case MultiHoldRequest several -> {
                owner(caller, several.session(), several.process(), several.open());
                locks(several).forEach(lock -> Authorization.require(caller, Operation.ACQUIRE_LOCKS, lock));
            }
            case CandidateRequest entry -> owner(caller, entry.session(), entry.process(), entry.open());
            case ClaimRequest claim -> owner(caller, claim.session(), Optional.empty(), claim.open());
            case UseNamesRequest using -> using.uses().orElse(List.of()).stream()
                    .filter(Objects::nonNull)
                    .forEach(use -> use.name().ifPresent(name -> Authorization.require(caller, toUse(use), name)));
            case BatchRequest batch -> batch.session().ifPresent(id -> Authorization.requireSession(caller, id));
            case NamesSessions naming -> naming.sessions()
                    .forEach(session -> Authorization.requireSession(caller, session));
            case OutcomeRequest _, EmptyRequest _, CursorRequest _, CompareStampsRequest _, TransferLeadRequest _ -> {}
            case PauseRequest _, AddMemberRequest _, TransferPresidencyRequest _, FoundRequest _, UpgradeRequest _ -> {}
            default -> throw new IllegalStateException("unknown type of request body: " + body.getClass());
        }
    }

    /** A caller that may work under a name may say what it means. An unknown kind is refused later, as invalid. */
    private static Operation toUse(UseNamesRequest.Use use) {
        return switch (use.kind().orElse("")) {
            case "election" -> Operation.STAND_IN_ELECTIONS;
            case "lock" -> Operation.ACQUIRE_LOCKS;
            default -> Operation.RUN_JOBS;
        };
    }

    private static void owner(
            Caller caller, Optional<String> session, Optional<String> process, Optional<SessionInRequest> open) {
        session.ifPresent(id -> Authorization.requireSession(caller, id));
        process(caller, process);
        process(caller, open.flatMap(SessionInRequest::process));
    }

    private static void process(Caller caller, Optional<String> process) {
        process.ifPresent(name -> Authorization.require(caller, Operation.OPEN_SESSIONS, name));
    }
}
