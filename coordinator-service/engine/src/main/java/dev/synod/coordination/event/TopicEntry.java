package dev.synod.coordination.event;

import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** A topic with its newest events. It always keeps the newest one. */
final class TopicEntry {

    /** The memory of a topic, without its name and events. */
    private static final int TOPIC = 330;

    private final TopicName name;
    private final EventWindow events = new EventWindow();
    private long last;
    /** The events up to this sequence are deleted, although some may be stored until later decrees trim them. */
    private long deletedThrough;

    /** How many of the oldest events are archived. */
    private int archived;

    TopicEntry(TopicName name, long last) {
        this.name = name;
        this.last = last;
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

    /** Returns the last event's instance of a type, if it has that type. The collector then has less to copy. */
    String sameType(String type) {
        return !events.isEmpty() && events.getLast().type().equals(type) ? events.getLast().type() : type;
    }

    void add(StampedEvent event) {
        StateInvariant.SEQUENCE_GAPLESS.check(
                event.sequence() == last + 1, () -> event.id() + " as " + event.sequence() + " of " + name + " after "
                        + last);
        events.add(event);
        last = event.sequence();
    }

    StampedEvent takeFirst() {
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

    /** Returns about how many bytes can be freed: the newest event stays, and so do those that an archive needs. */
    long spareBytes(boolean hasArchive) {
        int older = Math.max(0, events.size() - 1);
        int first = hasArchive ? Math.min(archived, older) : older;
        return events.bytesFrom(0) - events.bytesFrom(first);
    }

    /** Returns at most {@code limit} events after the sequence {@code after}. */
    List<StampedEvent> after(long after, int limit) {
        long first = last - events.size() + 1;
        int from = (int) Math.min(events.size(), Math.max(0, Math.max(after, deletedThrough) + 1 - first));
        return List.copyOf(events.subList(from, (int) Math.min(events.size(), (long) from + limit)));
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

        private @Nullable StampedEvent[] ring = new StampedEvent[8];
        /** For each event, how many bytes all events had that were ever added before it. */
        private long[] bytesBefore = new long[8];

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

        @Override
        public boolean add(StampedEvent event) {
            if (size == ring.length) {
                @Nullable StampedEvent[] before = ring;
                long[] earlier = bytesBefore;
                bytesBefore = new long[2 * earlier.length];
                for (int i = 0; i < size; i++) {
                    bytesBefore[i] = earlier[(head + i) & (earlier.length - 1)];
                }
                ring = Arrays.copyOf(toArray(StampedEvent[]::new), 2 * before.length);
                head = 0;
            }
            int next = (head + size) & (ring.length - 1);
            ring[next] = event;
            bytesBefore[next] = bytes;
            bytes += EventSize.of(event);
            newest = event.position().number();
            size++;
            return true;
        }

        StampedEvent takeFirst() {
            StampedEvent first = get(0);
            ring[head] = null;
            head = (head + 1) & (ring.length - 1);
            size--;
            return first;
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

    /** Estimates how many bytes an event takes on the heap. The result is the same on every node. */
    static final class EventSize {

        /** No event takes less. */
        static final int FRAME = 330;

        private static final int VIEW = 220;
        private static final int COMPONENT = 16;
        private static final int CAUSE = 90;
        private static final int ARRAY = 40;

        private EventSize() {}

        static long of(StampedEvent event) {
            return FRAME
                    + StateMeter.sizeOf(event.type())
                    + StateMeter.sizeOf(event.key())
                    + (long) COMPONENT * event.stamp().vector().size()
                    + (long) CAUSE * event.causes().size()
                    + of(event.content());
        }

        /** Returns the size of the events that drafts become if their publisher knows so many processes. */
        static long of(List<EventDraft> drafts, int components) {
            long bytes = 0;
            for (EventDraft draft : drafts) {
                bytes += of(draft, components);
            }
            return bytes;
        }

        private static long of(EventDraft draft, int components) {
            return FRAME
                    + StateMeter.sizeOf(draft.type())
                    + StateMeter.sizeOf(draft.key())
                    + (long) COMPONENT * components
                    + (long) CAUSE * draft.causes().size()
                    + of(draft.data());
        }

        private static long of(EventContent content) {
            return switch (content) {
                case EventContent.Json(byte[] bytes) -> ARRAY + bytes.length;
                case EventContent.OfSession session -> VIEW;
                case EventContent.OfHold(var hold) -> VIEW + (long) COMPONENT * hold.context().vector().size();
                case EventContent.OfCandidate(var candidate) ->
                    VIEW + (long) COMPONENT * candidate.context().vector().size();
                case EventContent.OfRun(var run) -> VIEW + detail(run);
                case EventContent.OfJob job -> VIEW;
                case EventContent.OfMember(int id, String address, var votes) -> VIEW + StateMeter.sizeOf(address);
                case EventContent.OfFormerMember member -> VIEW;
                case EventContent.OfPresident president -> VIEW;
                case EventContent.OfAdminRequest request -> VIEW + StateMeter.sizeOf(request.address());
                case EventContent.OfDelay delay -> VIEW;
                case EventContent.Forced(var by, var reason, var forced) ->
                    VIEW + StateMeter.sizeOf(by) + StateMeter.sizeOf(reason) + of(forced);
            };
        }

        private static long detail(RunView run) {
            return run.state() instanceof RunView.State.Finished finished ? StateMeter.sizeOf(finished.detail()) : 0;
        }
    }
}
