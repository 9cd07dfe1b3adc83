package dev.synod.spring.fence;

import java.util.OptionalLong;
import org.springframework.dao.NonTransientDataAccessException;

/** Thrown if a newer holder has taken over. Roll the transaction back, and do not retry it with this fencing token. */
public final class StaleFencingTokenException extends NonTransientDataAccessException {

    private static final long serialVersionUID = 1;

    private final String name;
    private final long fencingToken;
    private final long current;

    StaleFencingTokenException(String name, long fencingToken, OptionalLong current) {
        this(name, fencingToken, current, "");
    }

    private StaleFencingTokenException(String name, long fencingToken, OptionalLong current, String remedy) {
        super("the fencing token " + fencingToken + " of " + name + " is stale: "
                + (current.isPresent() ? "the current one is " + current.getAsLong() : "there is a larger one")
                + remedy);
        this.name = name;
        this.fencingToken = fencingToken;
        this.current = current.orElse(0);
    }

    /** The same rejection for a holder whose lease is still valid: the larger token may not be a successor's. */
    StaleFencingTokenException ofValidHolder() {
        var explained = new StaleFencingTokenException(
                name,
                fencingToken,
                currentFencingToken(),
                ". As far as this process knows, it still has its lock, lead or run. If several locks, elections or"
                        + " jobs use this guard row, give each its own name with @Fenced(\"...\"). If the row is from"
                        + " embedded mode or another cluster that began later than this one, or whose clock was ahead:"
                        + " take a snapshot, and restore it with --above and the row's token");
        explained.initCause(getCause());
        return explained;
    }

    /** The name of the guard row. */
    public String name() {
        return name;
    }

    public long fencingToken() {
        return fencingToken;
    }

    /** The token in the guard row; empty if the database only reported that the row has changed. */
    public OptionalLong currentFencingToken() {
        return current == 0 ? OptionalLong.empty() : OptionalLong.of(current);
    }
}
