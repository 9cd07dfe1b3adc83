package dev.synod.spring.internal.job;

import dev.synod.api.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Which firings without a run are made up: {@link dev.synod.spring.OncePerCluster#catchUp}. */
sealed interface CatchUp {

    /** As Synod's API has it. */
    Optional<String> parameter();

    /** Whether this firing has to run before all later ones. */
    default boolean keepsInOrder(Instant firing, Instant now) {
        return false;
    }

    /** The rules that have a word. */
    enum Named implements CatchUp {
        NONE,
        /** The newest firing, if it had no instance and is at most an hour late. */
        RECENT,
        /** The newest firing. */
        LAST;

        @Override
        public Optional<String> parameter() {
            return this == NONE ? Optional.empty() : Optional.of(name().toLowerCase(Locale.ROOT));
        }
    }

    /** All that are at most so old, oldest first. */
    record Within(Duration time) implements CatchUp {

        @Override
        public Optional<String> parameter() {
            return Optional.of(DurationText.format(time));
        }

        @Override
        public boolean keepsInOrder(Instant firing, Instant now) {
            return !firing.isBefore(now.minus(time));
        }
    }
}
