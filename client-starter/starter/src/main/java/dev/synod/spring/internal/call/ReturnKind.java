package dev.synod.spring.internal.call;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The kinds of return types. They decide when a call is over, and what a skipped call returns. */
public enum ReturnKind {
    VALUE,
    PRIMITIVE,
    OPTIONAL,
    STAGE,
    FUTURE,
    /** Also what Spring makes of a suspending function. */
    PUBLISHER;

    boolean endsLater() {
        return this == STAGE || this == FUTURE || this == PUBLISHER;
    }

    /** The return value of a skipped call. Publishers are skipped when somebody subscribes. */
    @Nullable Object nothing() {
        return switch (this) {
            case VALUE, PRIMITIVE, PUBLISHER -> null;
            case OPTIONAL -> Optional.empty();
            case STAGE, FUTURE -> CompletableFuture.completedFuture(null);
        };
    }
}
