package dev.synod.spring.internal.leader;

import dev.synod.client.Elections;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Elections of a test, without an order of candidates and without observers. */
@FunctionalInterface
public interface PlainElections extends Elections {

    static Elections of(PlainElections stand) {
        return stand;
    }

    @Override
    default Candidacy standBack(String election) {
        return stand(election);
    }

    @Override
    default void onCandidacy(Consumer<Candidacy> listener) {}

    /** A candidacy that knows its outcome at once, and that no work keeps from giving up its lead. */
    interface PlainCandidacy extends Candidacy {

        @Override
        default boolean isDecided() {
            return true;
        }

        @Override
        default void onDecided(Runnable action) {
            action.run();
        }

        @Override
        default void keepLeadWhile(BooleanSupplier isAtWork) {}
    }
}
