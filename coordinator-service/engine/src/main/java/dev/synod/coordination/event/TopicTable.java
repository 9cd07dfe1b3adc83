package dev.synod.coordination.event;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.Relation;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Stores the topics with their newest events. The window limits how many events and bytes each topic keeps; the newest
 * event is always kept, and so are those that a cursor holds: see {@link UnreadEvents}. A topic without a cursor can
 * give way as a whole: see {@link TopicsWithoutCursor}.
 *
 * <p>If there is an archive, events that are not archived yet are kept longer, up to a limit for all topics together.
 * Beyond the limit, sessions cannot publish. The cluster's own topics cannot wait: they are then trimmed to their
 * window, archived or not. The archive sees the missing events as a gap in the sequences.
 *
 * <p>Spec: {@code CausalClocks.tla}, {@code Visible}.
 */
public final class TopicTable {

    /** To make room, a topic gives up one of so many parts of its events before the oldest event is sought again. */
    private static final int PARTS = 16;

    /** How many more events a decree may trim for large ones: enough for the largest request of the API. */
    private static final int TRIMMED_FOR_ROOM = 5_000;

    /** How many topics can be looked at in the time that changing one entry takes. */
    private static final int TOPICS_A_STEP = 10;

    /** How many events one decree may trim more than it publishes. Later decrees trim the rest. */
    private static final int TRIMMED_AT_ONCE = 1_000;

    private final EventLimits bounds;
    private final ProcessTable processes;
    private final StateMeter meter;
    private final NavigableMap<String, TopicEntry> topics = new TreeMap<>();
    /** The topics from which a decree has not trimmed all that it should have. */
    private final NavigableMap<String, TopicEntry> untrimmed = new TreeMap<>();

    private final SilentTopics silent = new SilentTopics();
    private final CursorTable cursors;
    private final TopicsWithoutCursor withoutCursor;
    private final SpareEvents spare;
    private final UnreadEvents unread;
    private final Creators creators;

    /** The last sequences of deleted topics. */
    private final FormerNames<Long> former;

    private int mayTrim = TRIMMED_AT_ONCE;
    private Window window;
    private Optional<Position> archived = Optional.empty();
    /** About how many bytes of events are not archived; 0 if there is no archive. */
    private long unarchivedBytes;
    /** How many events of the cluster itself were trimmed before they were archived. */
    private long missed;

    /** @param former stores the names of deleted topics */
    public TopicTable(EventLimits bounds, ProcessTable processes, StateMeter meter, FormerNames<Long> former) {
        this.bounds = bounds;
        this.processes = processes;
        this.meter = meter;
        cursors = new CursorTable(meter);
        withoutCursor = new TopicsWithoutCursor(cursors);
        spare = new SpareEvents(meter);
        unread = new UnreadEvents(meter);
        this.former = former;
        creators = new Creators(meter);
        window = new Window(bounds.windowEvents(), bounds.windowBytes());
    }

    /** How many events and bytes each topic keeps. */
    public record Window(int events, long bytes) {
        public static final Window STANDARD = new Window(10_000, 16L << 20);
    }

    /** The position and the wall-clock time of a decree. */
    public record Moment(Position position, Instant at) {}

    /** An event about a change of the cluster itself. */
    public record News(TopicName topic, String type, String key, EventContent content, CausalContext known) {}

    // ---- changes

    /** Returns why publishing must wait for the archive; empty if it need not. */
    public Optional<String> backlog() {
        long most = Math.min(bounds.unarchivedBytes(), meter.limit() / 4);
        return archived.isPresent() && unarchivedBytes >= most
                ? Optional.of(unarchivedBytes + " bytes of events are not archived yet, and the limit is " + most
                        + ". Try again later.")
                : Optional.empty();
    }

    /**
     * Deletes the topic that has been silent for the longest time, if that is at least {@link Creators#UNUSED}, it has
     * no cursor, and no archive needs its events. Returns whether there was one.
     */
    public boolean deleteSilent(Instant now) {
        var unused = silent.at(now)
                .filter(entry -> !cursors.hasAny(entry.name()))
                .filter(this::isArchived)
                .findFirst();
        unused.ifPresent(entry -> delete(entry.name()));
        return unused.isPresent();
    }

    /**
     * Deletes the topic without a cursor that has been silent for the longest time among those that may go, unless an
     * archive needs its events, or this decree can trim no more. Returns whether it did.
     */
    public boolean deleteOneWithoutCursor(Predicate<TopicName> mayGo) {
        int looked = 0;
        for (TopicEntry entry : withoutCursor.longestSilentFirst()) {
            meter.work(++looked % TOPICS_A_STEP == 0 ? 1 : 0);
            if (mayTrim == 0 || !isArchived(entry)) { // an archive has the older events first
                return false;
            }
            if (mayGo.test(entry.name())) {
                delete(entry.name());
                return true;
            }
        }
        return false;
    }

    private boolean isArchived(TopicEntry entry) {
        return archived.isEmpty() || entry.unarchivedBytes() == 0;
    }

    /** Call this when a topic may have got its first cursor, or lost its last. */
    public void cursorsChanged(TopicName topic) {
        Optional.ofNullable(topics.get(topic.text())).ifPresent(entry -> {
            withoutCursor.subtract(entry);
            withoutCursor.add(entry);
        });
    }

    /** Deletes a topic with its events. */
    public void delete(TopicName topic) {
        Optional.ofNullable(topics.get(topic.text())).ifPresent(entry -> {
            withoutCursor.subtract(entry);
            entry.delete();
            trim(entry);
        });
    }

    /** Publishes an event of a session. */
    public StampedEvent publish(TopicName topic, EventDraft draft, CausalStamp stamp, Moment moment) {
        TopicEntry entry = entry(topic);
        var event = new StampedEvent(
                new EventId(stamp.process(), stamp.own()),
                entry.name(),
                entry.last() + 1,
                entry.sameType(draft.type()),
                draft.key(),
                draft.data(),
                moment.position(),
                draft.causes(),
                stamp,
                moment.at());
        add(event, entry);
        return event;
    }

    /** Publishes a change of the cluster itself. */
    public void tell(News news, Moment moment) {
        TopicEntry entry = entry(news.topic());
        CausalStamp stamp = processes.stampOfSynod(processes.live(news.known()));
        add(
                new StampedEvent(
                        new EventId(EventId.SYNOD, stamp.own()),
                        entry.name(),
                        entry.last() + 1,
                        news.type(),
                        Optional.of(news.key()),
                        news.content(),
                        moment.position(),
                        List.of(),
                        stamp,
                        moment.at()),
                entry);
    }

    private TopicEntry entry(TopicName topic) {
        TopicEntry entry = topics.get(topic.text());
        if (entry == null) {
            entry = new TopicEntry(topic, former.take(topic.text()).orElse(0L), meter);
            entry.hold(unread.of(topic));
            topics.put(topic.text(), entry);
            meter.grow(TopicEntry.size(topic));
        }
        return entry;
    }

    private void add(StampedEvent event, TopicEntry entry) {
        unread.subtract(entry);
        withoutCursor.subtract(entry);
        spare.add(event, entry, archived.isPresent());
        withoutCursor.add(entry);
        unread.add(entry);
        silent.published(entry);
        long bytes = entry.events().bytesFrom(entry.events().size() - 1);
        meter.grow(bytes);
        processes.add(event);
        unarchivedBytes += archived.isPresent() ? bytes : 0;
        mayTrim++;
        meter.work(1);
        trim(entry);
    }

    /** Sets which events the cursors of a topic hold; empty if none. It trims nothing. */
    public void hold(TopicName topic, Optional<UnreadEvents.Hold> hold) {
        unread.put(topic, hold);
        TopicEntry entry = topics.get(topic.text());
        if (entry != null && !topic.isReserved()) {
            unread.subtract(entry);
            spare.hold(entry, hold, archived.isPresent());
            unread.add(entry);
        }
    }

    /** Trims the events of a topic that only its cursors have kept, as far as one decree may. */
    public void trim(TopicName topic) {
        Optional.ofNullable(topics.get(topic.text())).ifPresent(this::trim);
    }

    /** Ends a decree: trims what earlier decrees have left, as far as one decree may. */
    public void endDecree() {
        while (mayTrim > 0 && !untrimmed.isEmpty()) {
            trim(untrimmed.firstEntry().getValue());
        }
        mayTrim = TRIMMED_AT_ONCE;
    }

    private void trim(TopicEntry entry) {
        while (entry.hasDeleted() || (entry.events().size() > 1 && entry.isOver(window) && mayTrim(entry))) {
            if (mayTrim == 0) {
                untrimmed.put(entry.name().text(), entry);
                return;
            }
            mayTrim--;
            meter.work(1);
            boolean isMissed = archived.isPresent() && entry.awaitsArchive();
            long bytes = takeFirst(entry);
            if (isMissed) {
                unarchivedBytes -= bytes;
                missed++;
            }
        }
        String name = entry.name().text();
        untrimmed.remove(name);
        if (entry.events().isEmpty()) {
            topics.remove(name);
            silent.removed(name);
            creators.removed(name);
            meter.shrink(TopicEntry.size(entry.name()));
            former.remember(name, entry.last());
        }
    }

    /** Removes the oldest event, and returns how many bytes that frees. */
    private long takeFirst(TopicEntry entry) {
        if (entry.events().size() == 1) {
            withoutCursor.subtract(entry);
        }
        long before = entry.bytes();
        StampedEvent oldest = spare.takeFirst(entry, archived.isPresent());
        long bytes = before - entry.bytes();
        meter.shrink(bytes);
        processes.forget(oldest);
        return bytes;
    }

    private boolean mayTrim(TopicEntry entry) {
        if (entry.isOldestHeld()) {
            return false;
        }
        boolean isHeldBack = archived.isPresent() && entry.awaitsArchive();
        return !isHeldBack || (entry.name().isReserved() && (unarchivedBytes > bounds.unarchivedBytes()
                || entry.isOverUnarchivedShare()));
    }

    /**
     * Returns about how many bytes new events take, and their topic if that is new.
     *
     * @param components how many processes the publisher knows
     */
    public long growth(TopicName topic, List<EventDraft> drafts, int components) {
        return EventSize.of(drafts, components + 1) + (topics.containsKey(topic.text()) ? 0 : TopicEntry.size(topic));
    }

    /**
     * Returns the refusal if there is no memory for new events. If the memory is used up, the oldest events of all
     * topics make room, or else the topic's own: the window is no right to memory. After other things have
     * grown, one decree may not trim all that is too much. It then accepts events that take no more than it freed.
     *
     * @param before how many bytes the state took before the decree began to make room
     */
    public Optional<Outcome> makeRoom(TopicName topic, long bytes, long before) {
        mayTrim += (int) Math.min(TRIMMED_FOR_ROOM, bytes / EventSize.FRAME);
        trimOldest(bytes);
        TopicEntry entry = topics.get(topic.text());
        if (entry != null && meter.lacksRoomForEvents(bytes)) {
            long needed = Math.max(entry.heldBytes(), archived.isPresent() ? entry.unarchivedBytes() : 0);
            boolean canHelp = !meter.lacksRoomForEvents(bytes - entry.bytes() + needed);
            while (canHelp && meter.lacksRoomForEvents(bytes) && mayTrim > 0) {
                mayTrim--;
                meter.work(1);
                takeFirst(entry);
            }
        }
        boolean hasFreedEnough = before - meter.memory().used() >= bytes;
        return hasFreedEnough ? Optional.empty() : meter.refusalOfEvents(bytes);
    }

    /** Removes the oldest events if that can make room, as far as one decree may. Each topic keeps its newest one. */
    private void trimOldest(long bytes) {
        boolean hasArchive = archived.isPresent();
        if (meter.lacksRoomForEvents(bytes - spare.bytes() - meter.nameBytes() - processes.bytesOfEnded())) {
            return; // other things take the memory, even if the old events keep all the names and ended publishers
        }
        int looks = mayTrim;
        for (int look = 0; look < looks && mayTrim > 0 && meter.isFullForEvents(bytes); look++) {
            meter.work(1);
            var oldest = spare.oldest(hasArchive);
            if (oldest.isEmpty()) {
                return;
            }
            int most = Math.min(mayTrim, 1 + oldest.get().events().size() / PARTS);
            for (int i = 0; i < most && meter.isFullForEvents(bytes) && oldest.get().spareBytes(hasArchive) > 0; i++) {
                mayTrim--;
                meter.work(1);
                takeFirst(oldest.get());
            }
        }
    }

    /** Sets up to which position events are archived; empty if there is no archive. */
    public void archived(Optional<Position> through) {
        archived = through;
        unarchivedBytes = spare.recount(topics.values(), archived);
        trimAll();
    }

    /** Sets how many events and bytes each topic keeps from now on. */
    public void keep(Window kept) {
        window = kept;
        trimAll();
    }

    private void trimAll() {
        meter.work(topics.size() / TOPICS_A_STEP);
        List.copyOf(topics.values()).forEach(this::trim); // a copy, because the last part of a deleted topic removes it
    }

    // ---- queries

    public Optional<StampedEvent> find(EventId id) {
        return processes.find(id);
    }

    public Optional<Relation> relation(EventId id, EventId other) {
        return find(id).flatMap(one -> find(other).map(two -> one.stamp().relation(two.stamp())));
    }

    /** Returns the direct causes of an event among the stored events, nearest first. It need not be stored itself. */
    public List<StampedEvent> causes(StampedEvent event, int limit) {
        return CausalNeighbours.causes(event, processes, limit);
    }

    /** Returns the direct effects of an event among the stored events, nearest first. It need not be stored itself. */
    public List<StampedEvent> effects(StampedEvent event, int limit) {
        return CausalNeighbours.effects(event, processes, limit);
    }

    /** Returns the topic, also if it has no event. A deleted topic keeps its last sequence. */
    public TopicView seen(TopicName name) {
        TopicEntry entry = topics.get(name.text());
        if (entry != null) {
            return entry.seen();
        }
        long last = former.of(name.text()).orElse(0L);
        return new TopicView(name, 0, last + 1, last);
    }

    /** Returns whether a topic has used its part of the memory for unread events. */
    public boolean hasUsedPart(TopicName topic) {
        TopicEntry entry = topics.get(topic.text());
        return entry != null && entry.countedBytes() >= unread.part(entry.countedBytes());
    }

    /** Returns the events after a cursor at this sequence, which holds what {@code hold} says. */
    public CursorView.Unread unread(TopicName topic, long sequence, Optional<UnreadEvents.Hold> hold) {
        TopicView seen = seen(topic);
        var entry = Optional.ofNullable(topics.get(topic.text()));
        return new CursorView.Unread(
                Math.max(0, seen.last() - sequence),
                Math.max(0, seen.first() - 1 - sequence),
                events(topic, sequence, 1).stream().findFirst().map(StampedEvent::publishedAt),
                entry.flatMap(its -> hold.map(held -> its.bytesAfter(held.countedAfter()))).orElse(0L),
                unread.part(entry.map(TopicEntry::countedBytes).orElse(0L)));
    }

    /** Returns the sums of all topics' unread events. */
    public UnreadEvents unread() {
        return unread;
    }

    /** Returns the first {@code limit} topics whose names begin with {@code prefix} and come after {@code after}. */
    public List<TopicView> page(String prefix, String after, int limit) {
        boolean fromPrefix = prefix.compareTo(after) > 0;
        return topics.tailMap(fromPrefix ? prefix : after, fromPrefix).values().stream()
                .takeWhile(entry -> entry.name().text().startsWith(prefix))
                .filter(entry -> entry.last() > entry.deletedThrough())
                .limit(limit)
                .map(TopicEntry::seen)
                .toList();
    }

    /** Returns all topics by name. */
    public NavigableMap<String, TopicView> seen() {
        var seen = new TreeMap<String, TopicView>();
        topics.forEach((name, entry) -> seen.put(name, entry.seen()));
        return seen;
    }

    /** Returns at most {@code limit} stored events of a topic after a sequence, oldest first. */
    public List<StampedEvent> events(TopicName topic, long after, int limit) {
        TopicEntry entry = topics.get(topic.text());
        return entry == null ? List.of() : entry.after(after, limit);
    }

    /**
     * Returns the stored events after a position in the topics whose names begin with {@code prefix}, in the order of
     * the ledger. It returns all of a decree, so there may be a few more than {@code limit}.
     */
    public List<StampedEvent> eventsAfter(String prefix, Position position, int limit) {
        return EventsInOrder.after(position, topics.subMap(prefix, prefix + Character.MAX_VALUE).values(), limit);
    }

    /** Returns about how many bytes the topics, their events and the processes take. This visits every event. */
    public long bytes() {
        return processes.bytes() + former.bytes() + topics.values().stream().mapToLong(TopicEntry::countBytes).sum();
    }

    /** Returns about how many bytes the stored events take. This visits every topic. */
    public long eventBytes() {
        return topics.values().stream().mapToLong(TopicEntry::bytes).sum();
    }

    public Window window() {
        return window;
    }

    /** Returns up to which position events are archived; empty if there is no archive. */
    public Optional<Position> archived() {
        return archived;
    }

    /** Returns about how many bytes of events are not archived; 0 if there is no archive. */
    public long unarchivedBytes() {
        return unarchivedBytes;
    }

    /** Returns how many events of the cluster itself were trimmed before they were archived. */
    public long missed() {
        return missed;
    }

    /** Returns the names of all topics in order. Callers must only read them. */
    public Set<String> names() {
        return topics.keySet();
    }

    /** Returns about how many bytes the topics without a cursor take with only their newest events. */
    public long bytesWithoutCursor() {
        return withoutCursor.bytes();
    }

    public CursorTable cursors() {
        return cursors;
    }

    public Creators creators() {
        return creators;
    }

    public ProcessTable processes() {
        return processes;
    }

    Iterable<TopicEntry> all() {
        return topics.values();
    }

    TopicsWithoutCursor withoutCursor() {
        return withoutCursor;
    }

    SpareEvents spare() {
        return spare;
    }

    // ---- as bytes

    /** Writes the window and the archive's position, then the processes, then the topics by name, then the cursors. */
    public void write(Writer out) {
        out.number(window.events()).number(window.bytes()).number(missed);
        out.optional(archived, (writer, through) -> writer.number(through.number()));
        processes.write(out);
        out.number(topics.size());
        for (TopicEntry entry : topics.values()) {
            out.text(entry.name().text()).number(entry.last()).number(entry.events().size());
            out.tag(untrimmed.containsKey(entry.name().text()) ? 1 : 0).number(entry.deletedThrough());
            out.each(entry.events(), EventCodec::write);
        }
        former.write(out, Writer::number);
        cursors.write(out);
    }

    /** Reads the topics into an empty table. */
    public void read(Reader in) {
        window = new Window(in.count(), in.number());
        missed = in.number();
        archived = in.optional(Parts::position);
        processes.read(in);
        int count = in.count();
        for (int i = 0; i < count; i++) {
            TopicName name = Parts.topic(in);
            if (!topics.isEmpty() && topics.lastKey().compareTo(name.text()) >= 0) {
                throw Reader.malformed("topic " + name + " is not in the order of names");
            }
            long last = in.number();
            int kept = in.count();
            int isUntrimmed = in.tag();
            long deleted = in.number();
            if (kept < 1 || kept > last || isUntrimmed > 1 || deleted > last) {
                throw Reader.malformed("topic " + name + " with " + kept + " of " + last + " events");
            }
            var entry = new TopicEntry(name, last - kept, meter);
            entry.deletedThrough(deleted);
            for (int j = 0; j < kept; j++) {
                StampedEvent event = EventCodec.read(name, entry.last() + 1, in);
                spare.add(event, entry, archived.isPresent());
                processes.restore(event);
            }
            topics.put(name.text(), entry);
            meter.grow(TopicEntry.size(name) + entry.bytes());
            if (isUntrimmed == 1) {
                untrimmed.put(name.text(), entry);
            }
        }
        processes.restored();
        former.read(in, Reader::number);
        cursors.read(in);
        topics.values().forEach(withoutCursor::add);
        silent.restore(topics.values());
        unarchivedBytes = spare.recount(topics.values(), archived);
    }
}
