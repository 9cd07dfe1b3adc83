package dev.synod.spring.internal.call;

import dev.synod.client.LeaseLostException;
import dev.synod.client.SynodException;
import dev.synod.spring.internal.transaction.TransactionEnd;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the work under a lease ended.
 *
 * @param failure why the work has failed or was rolled back
 * @param skipped why the work was not done at all
 */
public record WorkResult(Optional<Throwable> failure, Optional<String> skipped) {

    public static final WorkResult DONE = new WorkResult(Optional.empty(), Optional.empty());

    /** Causes may form a circle. */
    private static final int DEEPEST_CAUSE = 20;

    /** The result after the caller's transaction: without its commit, the work has no effect. */
    WorkResult after(TransactionEnd.Status status) {
        if (status == TransactionEnd.Status.COMMITTED || failure.isPresent() || skipped.isPresent()) {
            return this;
        }
        return failed(new IllegalStateException(
                status == TransactionEnd.Status.ROLLED_BACK
                        ? "the transaction of the caller was rolled back"
                        : "nobody knows whether the transaction of the caller was committed"));
    }

    /** Whether the work was not done because a lease was lost. */
    public boolean isBrokenOff() {
        var causes = Stream.iterate(failure.orElse(null), Objects::nonNull, Throwable::getCause).limit(DEEPEST_CAUSE);
        return skipped.isPresent()
                || causes.anyMatch(cause -> cause instanceof LeaseLostException || cause instanceof SynodException);
    }

    public static WorkResult skipped(String reason) {
        return new WorkResult(Optional.empty(), Optional.of(reason));
    }

    public static WorkResult failed(Throwable failure) {
        return failure instanceof OuterLeases.Lost
                ? skipped(String.valueOf(failure.getMessage()))
                : new WorkResult(Optional.of(failure), Optional.empty());
    }
}
