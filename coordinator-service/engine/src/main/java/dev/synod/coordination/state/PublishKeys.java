package dev.synod.coordination.state;

import dev.synod.coordination.Counting;
import dev.synod.coordination.Rules;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.AnsweredKeys.Answered;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Stores the idempotency keys of requests that have published, with their results, for an hour. If memory is short, the
 * oldest give way earlier. Of a session's keys that are whole numbers, only the newest are stored: the older ones are
 * refused, so they are safe without memory.
 *
 * <p>At feature level 11, each session stores its own newest keys in {@link AnsweredKeys}, whatever their age. Those
 * stay there until the session ends, or until a publish would be refused because of them.
 */
final class PublishKeys implements StateSection {

    private static final Duration REMEMBERED = Duration.ofHours(1);

    /** So many of the newest keys stay at any age: a clock that jumps must not publish a repeated request again. */
    private static final int AGELESS = 1_000;

    /** The memory of a key and its result, without the texts. */
    private static final int KEY = 180;

    /** The memory of a session's list of numbers. */
    private static final int NUMBERS = 160;

    /** How many keys one decree forgets for their age, more than it adds. */
    private static final int EXPIRED_AT_ONCE = 64;

    private final SessionTable sessions;
    private final StateMeter meter;

    /** The oldest first. */
    private final SequencedMap<Key, Use> keys = new LinkedHashMap<>();

    /** Those of the keys that are numbers of a session, by its id; the oldest first. */
    private final Map<String, Deque<Key>> numbers = new TreeMap<>();

    /** The sessions that have keys of level 11, by the position at which they were opened. */
    private final NavigableMap<Position, SessionEntry> withOwnKeys = new TreeMap<>();

    PublishKeys(SessionTable sessions) {
        this.sessions = sessions;
        meter = sessions.meter();
    }

    /** @param scope the id of the session, or the name of the topic, to which it belongs. Only the first has an @ */
    record Key(String scope, String text) implements Comparable<Key> {

        private static final Comparator<Key> ORDER = Comparator.comparing(Key::text).thenComparing(Key::scope);

        boolean isNumberOfSession() {
            return AnsweredKeys.isNumber(text) && scope.contains("@");
        }

        long size(TopicName topic) {
            return KEY + StateMeter.sizeOfName(scope) + Counting.sizeOf(text) + StateMeter.sizeOfName(topic.text());
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    private record Use(Answered answered, Instant at) {

        boolean isExpired(Instant now) {
            return Duration.between(at, now).compareTo(REMEMBERED) > 0;
        }
    }

    /** Returns the result of the request that used a key. */
    Optional<Answered> recall(Key key) {
        return Optional.ofNullable(keys.get(key)).map(Use::answered);
    }

    /** Returns how many bytes a new key needs before its events are accepted. Level 11 does not ask for them. */
    long growth(Key key, TopicName topic) {
        long bytes = key.size(topic) + (key.isNumberOfSession() ? NUMBERS : 0);
        return meter.rules().includes(Rules.LEVEL_12) ? bytes : 0;
    }

    /** Stores a key that is not stored yet, for a request of this session. */
    void remember(Key key, Answered answered, SessionEntry session, Instant now) {
        if (meter.rules().includes(Rules.LEVEL_12)) {
            put(key, new Use(answered, now));
            Deque<Key> own = numbers.get(key.scope());
            if (own != null && own.size() > sessions.quotas().events().keys()) {
                forget(own.getFirst());
            }
        } else {
            session.keys().remember(key.text(), answered);
            index(session);
        }
    }

    private void put(Key key, Use use) {
        keys.put(key, use);
        meter.addKeys(key.size(use.answered().topic()));
        if (key.isNumberOfSession()) {
            meter.addKeys(numbers.containsKey(key.scope()) ? 0 : NUMBERS);
            numbers.computeIfAbsent(key.scope(), first -> new ArrayDeque<>()).add(key);
        }
    }

    /** Notes a session if it has keys of level 11. */
    void index(SessionEntry session) {
        if (!session.keys().isEmpty()) {
            withOwnKeys.put(session.id().opened(), session);
        }
    }

    void sessionEnded(SessionId session) {
        withOwnKeys.remove(session.opened());
    }

    /** Forgets some keys that are too old, in a decree that adds at most so many. */
    void expire(int added, Instant now) {
        int left = added + EXPIRED_AT_ONCE;
        while (left-- > 0 && keys.size() > AGELESS && keys.firstEntry().getValue().isExpired(now)) {
            meter.work(1);
            forget(keys.firstEntry().getKey());
        }
    }

    /** Forgets the oldest key of level 12. Returns false if there is none. */
    boolean forgetOldest() {
        if (keys.isEmpty()) {
            return false;
        }
        forget(keys.firstEntry().getKey());
        return true;
    }

    /** Forgets a key of level 11. Returns false if there is none. */
    boolean forgetOneOfSessions() {
        if (withOwnKeys.isEmpty()) {
            return false;
        }
        AnsweredKeys own = withOwnKeys.firstEntry().getValue().keys();
        own.forgetOldest();
        if (own.isEmpty()) {
            withOwnKeys.pollFirstEntry();
        }
        return true;
    }

    private void forget(Key key) {
        meter.addKeys(-key.size(Objects.requireNonNull(keys.remove(key)).answered().topic()));
        if (key.isNumberOfSession()) {
            sessions.findProcess(key.scope()).ifPresent(session -> session.keys().forgotten(key.text()));
            Deque<Key> own = Objects.requireNonNull(numbers.get(key.scope()));
            own.remove(key);
            if (own.isEmpty()) {
                numbers.remove(key.scope());
                meter.addKeys(-NUMBERS);
            }
        }
    }

    @Override
    public boolean isEmpty() {
        return keys.isEmpty();
    }

    @Override
    public long bytes() {
        return (long) NUMBERS * numbers.size()
                + keys.entrySet().stream().mapToLong(use -> use.getKey().size(use.getValue().answered().topic())).sum();
    }

    @Override
    public void write(Writer out) {
        out.number(keys.size());
        keys.forEach((key, use) -> use.answered().write(out.text(key.scope()).text(key.text())).instant(use.at()));
    }

    @Override
    public void read(Reader in) {
        for (int left = in.count(); left > 0; left--) {
            var key = new Key(in.name(), in.text());
            if (keys.containsKey(key)) {
                throw Reader.malformed("the key " + key.text() + " twice in " + key.scope());
            }
            put(key, new Use(Answered.read(in), in.instant()));
        }
    }
}
