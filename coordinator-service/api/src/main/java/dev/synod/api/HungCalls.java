package dev.synod.api;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The rule by which the cluster and the instances take a call for hung. */
public final class HungCalls {

    private static final Duration WITHOUT_USUAL = Duration.ofMinutes(10);
    private static final Duration LEAST = Duration.ofMinutes(1);
    private static final int TIMES_THE_LONGEST = 10;

    private HungCalls() {}

    /**
     * Returns after how long a call is hung: ten times the longest usual call, and at least a minute; 10 minutes if
     * there is no usual call.
     */
    public static Duration limit(Collection<Duration> usual) {
        return usual.stream()
                .max(Comparator.naturalOrder())
                .map(longest -> Collections.max(List.of(LEAST, longest.multipliedBy(TIMES_THE_LONGEST))))
                .orElse(WITHOUT_USUAL);
    }
}
