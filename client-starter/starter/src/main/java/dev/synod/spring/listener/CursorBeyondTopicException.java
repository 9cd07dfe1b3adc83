package dev.synod.spring.listener;

/** Thrown if a listener's cursor is beyond the last event of its topic, so that it would skip the next events. */
final class CursorBeyondTopicException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final long passed;

    CursorBeyondTopicException(String topic, long passed, long last) {
        super("its cursor is at event " + passed + " of " + topic + ", but the topic ended at " + last);
        this.passed = passed;
    }

    long passed() {
        return passed;
    }
}
