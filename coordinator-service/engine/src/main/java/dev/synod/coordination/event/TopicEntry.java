package dev.synod.coordination.event;

import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** A topic with its newest events. It always keeps the newest one. */
final class TopicEntry {

    /** The memory of a topic, without its name and events. */
    private static final int TOPIC = 330;

    /** The part of the state's memory that each of the cluster's own topics may take: one in so many. */
    private static final int SHARES_OF_OWN_TOPICS = 32;

    /** The same while the archive does not have the events yet. */
    private static final int SHARES_OF_UNARCHIVED = 16;

    private final TopicName name;
    private final StateMeter meter;
    private EventWindow events = new EventWindow();
    private long last;
    /** The events up to this sequence are deleted, although some may be stored until later decrees trim them. */
    private long deletedThrough;

    /** How many of the oldest events are archived. */
    private int archived;

    /** What the cursors hold; empty if none holds anything. */
    private Optional<UnreadEvents.Hold> hold = Optional.empty();

    TopicEntry(TopicName name, long last, StateMeter meter) {
        this.name = name;
        this.last = last;
        this.meter = meter;
    }

    TopicName name() {
        return name;
    }

    EventWindow events() {
        return events;
    }

    long last() {
        return last;
    }

    /** Returns about how many bytes its stored events take. */
    long bytes() {
        return events.bytesFrom(0);
    }

    /** Returns about how many bytes it takes with its events. This visits every event. */
    long countBytes() {
        return size(name) + events.stream().mapToLong(EventSize::of).sum();
    }

    /** Each of the cluster's own topics has a small share of the memory, because its events are never refused. */
    boolean isOver(TopicTable.Window window) {
        long most = name.isReserved() ? Math.min(window.bytes(), meter.limit() / SHARES_OF_OWN_TOPICS) : window.bytes();
        return events.size() > window.events() || bytes() > most;
    }

    /** Returns whether one of the cluster's own topics is too large to wait for the archive. */
    boolean isOverUnarchivedShare() {
        return bytes() > meter.limit() / SHARES_OF_UNARCHIVED;
    }

    /** Returns the last event's instance of a type, if it has that type. The collector then has less to copy. */
    String sameType(String type) {
        return !events.isEmpty() && events.getLast().type().equals(type) ? events.getLast().type() : type;
    }

    void add(StampedEvent event) {
        StateInvariant.SEQUENCE_GAPLESS.check(
                event.sequence() == last + 1, () -> event.id() + " as " + event.sequence() + " of " + name + " after "
                        + last);
        events.append(event, EventSize.of(event));
        last = event.sequence();
    }

    StampedEvent takeFirst() {
        StateInvariant.UNREAD_KEPT.check(!isOldestHeld(), () -> events.getFirst().id() + " of " + name);
        StampedEvent first = events.takeFirst();
        archived = Math.max(0, archived - 1);
        return first;
    }

    /** Deletes all events that it has now. */
    void delete() {
        deletedThrough = last;
    }

    void deletedThrough(long sequence) {
        deletedThrough = sequence;
    }

    long deletedThrough() {
        return deletedThrough;
    }

    /** Returns whether the oldest stored event is deleted. */
    boolean hasDeleted() {
        return !events.isEmpty() && last - events.size() < deletedThrough;
    }

    /** Returns whether the oldest event is not archived yet. */
    boolean awaitsArchive() {
        return archived == 0;
    }

    /** Sets up to which position events are archived. */
    void archived(Position through) {
        archived = events.through(through.number());
    }

    /** Returns about how many bytes of events are not archived. */
    long unarchivedBytes() {
        return events.bytesFrom(archived);
    }

    void hold(Optional<UnreadEvents.Hold> ofCursors) {
        hold = ofCursors;
    }

    /** Returns the index of the first event that a cursor holds; the number of events if there is none. */
    private int firstHeld() {
        return hold.isPresent() ? indexAfter(hold.get().after()) : events.size();
    }

    /** Returns whether a cursor holds the oldest event. */
    boolean isOldestHeld() {
        return firstHeld() == 0;
    }

    /** Returns about how many bytes of events the cursors hold. */
    long heldBytes() {
        return events.bytesFrom(firstHeld());
    }

    /** Returns how many of {@link #heldBytes} use the topic's part of the memory for unread events. */
    long countedBytes() {
        return hold.isPresent() ? bytesAfter(hold.get().countedAfter()) : 0;
    }

    /** Returns about how many bytes the stored events after a sequence take. */
    long bytesAfter(long sequence) {
        return events.bytesFrom(indexAfter(sequence));
    }

    /** Returns about how many bytes can be freed. The newest event stays, and those that archive or cursors need. */
    long spareBytes(boolean hasArchive) {
        int older = Math.min(firstHeld(), Math.max(0, events.size() - 1));
        int first = hasArchive ? Math.min(archived, older) : older;
        return events.bytesFrom(0) - events.bytesFrom(first);
    }

    /** Returns at most {@code limit} events after the sequence {@code after}. */
    List<StampedEvent> after(long after, int limit) {
        int from = indexAfter(after);
        return List.copyOf(events.subList(from, (int) Math.min(events.size(), (long) from + limit)));
    }

    /** Returns the index of the first event after a sequence that is not deleted. */
    private int indexAfter(long sequence) {
        long before = last - events.size();
        return (int) Math.min(events.size(), Math.max(0, Math.max(sequence, deletedThrough) - before));
    }

    TopicView seen() {
        long before = Math.max(last - events.size(), deletedThrough);
        return new TopicView(name, last - before, before + 1, last);
    }

    @Override
    public String toString() {
        return "topic " + name;
    }

    /** A ring buffer of events: new ones are added at the end, and old ones are removed at the beginning. */
    static final class EventWindow extends AbstractList<StampedEvent> implements RandomAccess {

        private static final int LEAST_CAPACITY = 8;

        private @Nullable StampedEvent[] ring = new StampedEvent[LEAST_CAPACITY];
        /** For each event, how many bytes all events had that were ever added before it. */
        private long[] bytesBefore = new long[LEAST_CAPACITY];

        private long bytes;
        private long newest;
        private int head;
        private int size;

        @Override
        public StampedEvent get(int index) {
            Objects.checkIndex(index, size);
            return Objects.requireNonNull(ring[(head + index) & (ring.length - 1)]);
        }

        @Override
        public int size() {
            return size;
        }

        void append(StampedEvent event, long eventBytes) {
            if (size == ring.length) {
                resize(2 * ring.length);
            }
            int next = (head + size) & (ring.length - 1);
            ring[next] = event;
            bytesBefore[next] = bytes;
            bytes += eventBytes;
            newest = event.position().number();
            size++;
        }

        StampedEvent takeFirst() {
            StampedEvent first = get(0);
            ring[head] = null;
            head = (head + 1) & (ring.length - 1);
            size--;
            if (ring.length > LEAST_CAPACITY && size < ring.length / 4) {
                resize(ring.length / 2); // the meter counts events, not the places that they once had
            }
            return first;
        }

        private void resize(int capacity) {
            long[] earlier = bytesBefore;
            bytesBefore = new long[capacity];
            for (int i = 0; i < size; i++) {
                bytesBefore[i] = earlier[(head + i) & (earlier.length - 1)];
            }
            ring = toArray(new StampedEvent[capacity]);
            head = 0;
        }

        /** Returns about how many bytes the events from this index take. */
        long bytesFrom(int index) {
            return index == size ? 0 : bytes - bytesBefore[(head + index) & (ring.length - 1)];
        }

        /** Returns how many events have this position or an earlier one. */
        int through(long position) {
            if (size == 0 || newest <= position) {
                return size; // nearly always, so that readers of many topics need not look into them
            }
            int from = 0;
            int to = size;
            while (from < to) {
                int middle = (from + to) >>> 1;
                if (get(middle).position().number() <= position) {
                    from = middle + 1;
                } else {
                    to = middle;
                }
            }
            return from;
        }
    }

    /** Returns about how many bytes a topic takes without its events. */
    static long size(TopicName name) {
        return TOPIC + StateMeter.sizeOfName(name.text());
    }
}
