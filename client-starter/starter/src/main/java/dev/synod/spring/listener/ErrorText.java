package dev.synod.spring.listener;

import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Puts a failure and its causes into one line, for people who do not have the log. */
final class ErrorText {

    private static final int MOST_CAUSES = 5;
    private static final int LONGEST_MESSAGE = 400;

    private ErrorText() {}

    static String of(Throwable failed) {
        var text = new StringJoiner("; caused by ");
        var cause = failed;
        for (int count = 0; cause != null && count < MOST_CAUSES; count++, cause = cause.getCause()) {
            text.add(one(cause));
        }
        return text.toString();
    }

    private static String one(Throwable failed) {
        String message;
        try {
            message = failed.getMessage();
        } catch (RuntimeException | StackOverflowError unprintable) {
            message = null;
        }
        if (message == null) {
            return failed.getClass().getName();
        }
        boolean isOwn = failed.getClass().getPackageName().equals(ErrorText.class.getPackageName());
        return (isOwn ? "" : failed.getClass().getName() + ": ") + printable(message);
    }

    /** The cluster refuses half of a surrogate pair. */
    private static String printable(String message) {
        return message.codePoints()
                .limit(LONGEST_MESSAGE)
                .map(point -> Character.isISOControl(point) || Character.getType(point) == Character.SURROGATE
                        ? ' '
                        : point)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
