package dev.synod.server.security;

import dev.synod.api.Subject;
import dev.synod.service.OperatorService;
import java.util.List;

/**
 * The client that sent a request.
 *
 * @param name as in the callers file, for people to read; not a secret
 */
public record Caller(String name, List<Right> rights) {

    /** Every client of an instance without a callers file; it may do everything. */
    public static final Caller ANYBODY = new Caller(OperatorService.ANYBODY, List.of(Right.EVERYTHING));

    public Caller {
        rights = List.copyOf(rights);
    }

    public boolean may(Operation operation, String name) {
        return rights.stream().anyMatch(right -> right.allows(operation, name));
    }

    /** Whether the caller may read this, and so its name. */
    public boolean mayRead(Subject subject) {
        return switch (subject.kind()) {
            case lock -> may(Operation.READ_LOCKS, subject.name());
            case election -> may(Operation.READ_ELECTIONS, subject.name());
            case session -> may(Operation.READ_SESSIONS, Authorization.process(subject.name()));
            case job -> may(Operation.READ_JOBS, subject.name());
            case topic -> may(Operation.READ_TOPICS, subject.name());
            case node, cluster -> may(Operation.READ_CLUSTER, "");
        };
    }

    /** Whether the caller may do this to every resource whose name has this prefix. */
    public boolean mayAll(Operation operation, String prefix) {
        return rights.stream().anyMatch(right -> right.allowsAll(operation, prefix));
    }
}
