package dev.synod.coordination.event;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/** Stores the cursors of consumers: up to which event each has read a topic. */
public final class CursorTable {

    /** The memory of a cursor, without its names. */
    private static final int CURSOR = 140;

    /** How many cursors one topic may have. They are deleted together. */
    public static final int MOST_OF_ONE_TOPIC = 1_000;

    private final StateMeter meter;
    private final NavigableMap<Key, Long> sequences = new TreeMap<>();

    public CursorTable(StateMeter meter) {
        this.meter = meter;
    }

    /** Identifies a cursor. */
    public record Cursor(TopicName topic, ConsumerName consumer) {

        /** Returns about how many bytes it takes. */
        public long size() {
            return CURSOR + StateMeter.sizeOfName(topic.text()) + StateMeter.sizeOfName(consumer.text());
        }
    }

    /** The names of a cursor, or any texts at which a search begins. */
    private record Key(String topic, String consumer) implements Comparable<Key> {

        static Key of(Cursor cursor) {
            return new Key(cursor.topic().text(), cursor.consumer().text());
        }

        static Key before(String topic) {
            return new Key(topic, "");
        }

        static Key after(String topic) {
            return before(topic + '\0');
        }

        Cursor cursor() {
            return new Cursor(new TopicName(topic), new ConsumerName(consumer));
        }

        @Override
        public int compareTo(Key other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : consumer.compareTo(other.consumer);
        }
    }

    public Iterable<Cursor> all() {
        return () -> sequences.keySet().stream().map(Key::cursor).iterator();
    }

    /** Visits each cursor with its sequence, in the order of names. */
    public void forEach(ObjLongConsumer<Cursor> visit) {
        sequences.forEach((key, sequence) -> visit.accept(key.cursor(), sequence));
    }

    private SortedMap<Key, Long> of(TopicName topic) {
        return sequences.subMap(Key.before(topic.text()), Key.after(topic.text()));
    }

    public boolean hasAny(TopicName topic) {
        Key next = sequences.ceilingKey(Key.before(topic.text()));
        return next != null && next.topic().equals(topic.text());
    }

    /** Returns whether a topic has as many cursors as it may have. */
    public boolean isFullFor(TopicName topic) {
        return of(topic).size() >= MOST_OF_ONE_TOPIC;
    }

    /** Returns the sequence up to which a consumer has read a topic. */
    public Optional<Long> find(TopicName topic, ConsumerName consumer) {
        return Optional.ofNullable(sequences.get(new Key(topic.text(), consumer.text())));
    }

    /** Returns the sequences of a topic's cursors, by the names of their consumers. */
    public SortedMap<String, Long> consumers(TopicName topic) {
        var found = new TreeMap<String, Long>();
        of(topic).forEach((key, sequence) -> found.put(key.consumer(), sequence));
        return found;
    }

    /** Returns the first {@code limit} topics with cursors that begin with {@code prefix} and follow {@code after}. */
    public List<TopicName> topics(String prefix, String after, int limit) {
        var found = new ArrayList<TopicName>();
        Key next = sequences.ceilingKey(prefix.compareTo(after) > 0 ? Key.before(prefix) : Key.after(after));
        while (next != null && next.topic().startsWith(prefix) && found.size() < limit) {
            found.add(new TopicName(next.topic()));
            next = sequences.ceilingKey(Key.after(next.topic()));
        }
        return found;
    }

    public int count() {
        return sequences.size();
    }

    public void put(Cursor cursor, long sequence) {
        if (sequences.put(Key.of(cursor), sequence) == null) {
            meter.grow(cursor.size());
        }
    }

    public void forget(Cursor cursor) {
        if (sequences.remove(Key.of(cursor)) != null) {
            meter.shrink(cursor.size());
        }
    }

    public void write(Writer out) {
        out.number(sequences.size());
        sequences.forEach((key, sequence) -> out.text(key.topic()).text(key.consumer()).number(sequence));
    }

    public void read(Reader in) {
        int count = in.count();
        for (int i = 0; i < count; i++) {
            var cursor = new Cursor(Parts.topic(in), Parts.consumer(in));
            if (!sequences.isEmpty() && sequences.lastKey().compareTo(Key.of(cursor)) >= 0) {
                throw Reader.malformed(cursor + " is not in the order of names");
            }
            put(cursor, in.number());
        }
    }
}
