package dev.synod.coordination.state;

import dev.synod.api.clock.LamportClock;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.ProcessTable;
import dev.synod.coordination.name.SourceName;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.AnsweredKeys.Answered;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Stores the last batch of each source in each topic. It outlives sessions and the topic, since any instance of an
 * application may repeat the batch at any time.
 *
 * <p>Nobody says that a source has ended: a database is simply dropped. So a new source takes the place of the one that
 * has been idle for longest, if they have used their share.
 */
final class Sources implements StateSection {

    /** A source keeps its place for so long in any case, because its last batch may not be confirmed yet. */
    private static final Duration KEPT = Duration.ofHours(1);

    /** Sources may take one in so many bytes of the state's limit. */
    private static final int SHARES = 16;

    /** The memory of a source, without its name and that of its topic. */
    private static final int SOURCE = 220;

    /** So many of the smallest sources make room for the largest. */
    private static final int FORGOTTEN_AT_ONCE = 3;

    private final StateMeter meter;
    private final ProcessTable processes;

    /** First the source that has been idle for longest. */
    private final SequencedMap<Key, Batch> batches = new LinkedHashMap<>();

    private long used;

    Sources(StateMeter meter, ProcessTable processes) {
        this.meter = meter;
        this.processes = processes;
    }

    /** Identifies a source. */
    record Key(TopicName topic, SourceName source) implements Comparable<Key> {

        private static final Comparator<Key> ORDER = Comparator.comparing(Key::source).thenComparing(Key::topic);

        long size() {
            return SOURCE + StateMeter.sizeOfName(topic.text()) + StateMeter.sizeOfName(source.text());
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /** @param lamport the Lamport time of its last event */
    record Batch(long number, Answered answered, LamportClock lamport, Instant at) {}

    Optional<Batch> last(Key key) {
        return Optional.ofNullable(batches.get(key));
    }

    /** Returns the refusal of a new source, if no other can give it its place. */
    Optional<Outcome> refusal(Key key, Instant now) {
        return batches.containsKey(key) || !isOverShare(key.size()) || hasIdle(now)
                ? Optional.empty()
                : Optional.of(new Outcome.QuotaReached("limit reached: " + batches.size() + " sources of batches, all"
                        + " used in the last hour. Let each database keep the name of its source."));
    }

    private boolean isOverShare(long more) {
        return used + more > meter.limit() / SHARES;
    }

    private boolean hasIdle(Instant now) {
        return !batches.isEmpty() && Duration.between(batches.firstEntry().getValue().at(), now).compareTo(KEPT) >= 0;
    }

    void remember(Key key, Batch batch) {
        int most = batches.containsKey(key) ? 0 : FORGOTTEN_AT_ONCE;
        for (int i = 0; i < most && isOverShare(key.size()) && hasIdle(batch.at()); i++) {
            count(-batches.pollFirstEntry().getKey().size());
        }
        put(key, batch);
    }

    private void put(Key key, Batch batch) {
        if (batches.putLast(key, batch) == null) {
            count(key.size());
        }
    }

    private void count(long bytes) {
        used += bytes;
        meter.grow(bytes);
    }

    @Override
    public boolean isEmpty() {
        return batches.isEmpty();
    }

    @Override
    public long bytes() {
        return batches.keySet().stream().mapToLong(Key::size).sum();
    }

    @Override
    public void write(Writer out) {
        out.number(batches.size());
        batches.forEach((key, batch) -> {
            batch.answered().write(out.text(key.source().text()).number(batch.number()));
            out.number(batch.lamport().time()).instant(batch.at());
        });
    }

    @Override
    public void read(Reader in) {
        for (int left = in.count(); left > 0; left--) {
            var source = new SourceName(in.text());
            var batch = new Batch(in.number(), Answered.read(in), Parts.lamport(in), in.instant());
            var key = new Key(batch.answered().topic(), source);
            if (batches.containsKey(key) || batch.lamport().time() > processes.highest()) {
                throw Reader.malformed("source " + source + " twice, or with a Lamport time that is still to come");
            }
            put(key, batch);
        }
    }
}
