package dev.synod.spring.internal.job;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text that the record of a run has about an exception: a line for it, and one for each of its causes. */
final class FailureDetail {

    /** What the cluster stores. */
    private static final int LONGEST = 1_024;

    private static final int MOST_LINES = 8;
    private static final String CAUSE = "\nCaused by: ";

    /** Ends a circle of causes. */
    private static final int DEEPEST = 100;

    private FailureDetail() {}

    /** If all is too long, each line gets an equal share, and the causes in the middle go: the last one tells most. */
    static String of(Throwable failure) {
        var chain = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(DEEPEST)
                .map(FailureDetail::line)
                .distinct()
                .toList();
        var whole = String.join(CAUSE, chain);
        if (whole.length() <= LONGEST) {
            return whole;
        }
        int lines = Math.min(chain.size(), MOST_LINES);
        int share = (LONGEST + CAUSE.length()) / lines - CAUSE.length();
        return Stream.concat(chain.stream().limit(lines - 1L), Stream.of(chain.get(chain.size() - 1)))
                .map(line -> line.substring(0, Math.min(share, line.length())))
                .collect(Collectors.joining(CAUSE));
    }

    /** The run must end even if the application's exception fails to build its message. */
    private static String line(Throwable failure) {
        try {
            return String.valueOf(failure.toString());
        } catch (RuntimeException | StackOverflowError unreadable) {
            return failure.getClass().getName();
        }
    }
}
