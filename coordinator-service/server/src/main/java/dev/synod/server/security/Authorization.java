package dev.synod.server.security;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.service.InvalidRequestException;
import java.util.Map;
import java.util.Optional;

/** Refuses operations that the caller has no right to, with status 403. */
public final class Authorization {

    private Authorization() {}

    /** Throws unless the caller has the right to this name. */
    public static void require(Caller caller, Operation operation, String name) {
        refusal(caller, operation, name).ifPresent(problem -> {
            throw new InvalidRequestException(problem);
        });
    }

    /** Why the caller may not do this to the resource with this name; empty if it may. */
    public static Optional<Problem> refusal(Caller caller, Operation operation, String name) {
        return caller.may(operation, name)
                ? Optional.empty()
                : Optional.of(problem(caller, operation + ":" + (name.isEmpty() ? "*" : name)));
    }

    /** Throws unless the caller has the right to every name with this prefix. */
    public static void requireAll(Caller caller, Operation operation, String prefix) {
        if (!caller.mayAll(operation, prefix)) {
            throw refused(caller, operation + ":" + prefix + "*");
        }
    }

    /** Throws unless the caller has the right to at least one name. */
    public static void requireAny(Caller caller, Operation operation) {
        if (caller.rights().stream().noneMatch(right -> right.deeds().contains(operation))) {
            throw refused(caller, operation.toString());
        }
    }

    /** Throws unless the caller may use this session. A session's id begins with the name of its process. */
    public static void requireSession(Caller caller, String session) {
        require(caller, Operation.OPEN_SESSIONS, process(session));
    }

    /** The name of the session's process. */
    public static String process(String session) {
        int end = session.lastIndexOf('@');
        return end < 0 ? session : session.substring(0, end);
    }

    private static InvalidRequestException refused(Caller caller, String right) {
        return new InvalidRequestException(problem(caller, right));
    }

    private static Problem problem(Caller caller, String right) {
        return Problem.of(
                ProblemType.FORBIDDEN, caller.name() + " lacks the right " + right + ".", Map.of("right", right));
    }
}
