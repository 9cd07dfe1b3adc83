package dev.synod.coordination.state;

import dev.synod.coordination.Counting;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.TopicName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores the newest idempotency keys of a session with their results, and forgets the oldest first. From feature level
 * 12 on, new keys are stored in {@link PublishKeys}.
 *
 * <p>Of keys that are whole numbers, it also stores the largest forgotten one. A key that is not larger may have been
 * used, so it is never accepted again. A client that counts its keys up is therefore safe, even if its retry comes very
 * late.
 */
final class AnsweredKeys {

    /** Stands for a key that is not a number. */
    private static final long NONE = 0;

    private static final int MOST_DIGITS = 18;

    /** The memory of one key and its result, without the text. */
    private static final int KEY = 110;

    private final int remembered;
    private final StateMeter meter;
    /** Most sessions never publish, so the map is created for the first key. */
    private Map<String, Answered> answers = Map.of();

    private long largestForgotten = NONE;

    AnsweredKeys(int remembered, StateMeter meter) {
        this.remembered = remembered;
        this.meter = meter;
    }

    /** Returns about how many bytes the keys take. */
    long bytes() {
        return answers.entrySet().stream().mapToLong(entry -> size(entry.getKey(), entry.getValue())).sum();
    }

    /** A result keeps the name of its topic after the topic is deleted. */
    private long size(String key, Answered answered) {
        long topic = StateMeter.sizeOfName(answered.topic().text());
        return KEY + Counting.sizeOf(key) + topic;
    }

    /**
     * The result of the command that used a key.
     *
     * @param first the sequence of the first published event; the others of the command follow it
     * @param print a hash of the events in the request
     */
    record Answered(TopicName topic, long first, int count, long print) {

        static Answered of(List<StampedEvent> published, long print) {
            StampedEvent first = published.getFirst();
            return new Answered(first.topic(), first.sequence(), published.size(), print);
        }

        /** Returns whether it is the result of a request with these events. */
        boolean isOf(TopicName asked, long printOfEvents) {
            return topic.equals(asked) && print == printOfEvents;
        }

        /** Returns the sequence of the last published event. */
        long last() {
            return first + count - 1;
        }

        Writer write(Writer out) {
            return out.text(topic.text()).number(first).number(count).bits(print);
        }

        static Answered read(Reader in) {
            return new Answered(Parts.topic(in), in.number(), in.count(), in.bits());
        }
    }

    boolean isEmpty() {
        return answers.isEmpty();
    }

    Optional<Answered> find(String key) {
        return Optional.ofNullable(answers.get(key));
    }

    /** Returns whether the key may have been used and forgotten. */
    boolean isForgotten(String key) {
        long number = number(key);
        return number != NONE && number <= largestForgotten;
    }

    void remember(String key, Answered answered) {
        put(key, answered);
        if (answers.size() > remembered) {
            forgetOldest();
        }
    }

    void forgetOldest() {
        String oldest = answers.keySet().iterator().next();
        meter.shrink(size(oldest, Objects.requireNonNull(answers.remove(oldest))));
        forgotten(oldest);
        if (answers.isEmpty()) {
            answers = Map.of(); // the meter counts keys, not the places that they once had
        }
    }

    /** Notes that a key of the session is forgotten, here or in {@link PublishKeys}. */
    void forgotten(String key) {
        largestForgotten = Math.max(largestForgotten, number(key));
    }

    private void put(String key, Answered answered) {
        if (answers.isEmpty()) {
            answers = new LinkedHashMap<>(4);
        }
        answers.put(key, answered);
        meter.grow(size(key, answered));
    }

    static boolean isNumber(String key) {
        return number(key) != NONE;
    }

    /** Returns the key as a number from 1; {@link #NONE} if it is not one, or has leading zeros. */
    private static long number(String key) {
        if (key.isEmpty() || key.length() > MOST_DIGITS || key.charAt(0) == '0') {
            return NONE;
        }
        for (int i = 0; i < key.length(); i++) {
            if (key.charAt(i) < '0' || key.charAt(i) > '9') {
                return NONE;
            }
        }
        return Long.parseLong(key);
    }

    void write(Writer out) {
        out.number(largestForgotten).number(answers.size());
        answers.forEach((key, answered) -> answered.write(out.text(key)));
    }

    /** Reads the keys of a session into an empty instance. */
    void read(Reader in) {
        largestForgotten = in.number();
        int count = in.count();
        if (count > remembered) {
            throw Reader.malformed(count + " keys, but at most " + remembered);
        }
        for (int i = 0; i < count; i++) {
            String key = in.text();
            var answered = Answered.read(in);
            if (answers.containsKey(key)) {
                throw Reader.malformed("the key " + key + " twice in one session");
            }
            put(key, answered);
        }
    }
}
