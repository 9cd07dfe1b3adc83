package dev.synod.server.archive;

import dev.synod.api.clock.CausalStamp;
import dev.synod.api.clock.VectorClock;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.event.EventSize;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.service.EventArchive;
import dev.synod.service.EventFilter;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.Expression;
import jakarta.persistence.criteria.Predicate;
import jakarta.persistence.criteria.Root;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.domain.Specification;

/**
 * Reads an archive. The newest events may be missing here; the replicated state has them. The content of every event is
 * JSON, also if the cluster itself published it.
 *
 * <p>Database errors are thrown unchanged, in the caller's thread.
 */
public final class ArchiveReader {

    /** Rows per query. Each may have 256 KiB, is in memory three times, and several clients read at once. */
    private static final int AT_ONCE = 16;

    /** With so many bytes of events, a page ends. */
    private static final long LARGE = 2L << 20;

    /** With so many bytes of events, the search for causes or effects ends. */
    private static final long MOST_OF_NEIGHBOURS = 16L << 20;

    private static final Duration FARTHEST = ChronoUnit.MILLENNIA.getDuration();

    private static final Sort BY_LEDGER = Sort.by("place.cluster", "position", "place.topic", "place.sequence");

    private final String cluster;
    private final ArchiveDatabase database;

    ArchiveReader(String cluster, ArchiveDatabase database) {
        this.cluster = cluster;
        this.database = database;
    }

    /** The event with this id; empty if it is not archived. */
    public Optional<StampedEvent> find(EventId id) {
        return database.read(() -> database.events().of(cluster, id.process(), id.number())).map(EventRow::event);
    }

    /** Where the session of a process ended; empty if that is not archived. */
    public Optional<Position> end(String process) {
        // In this order, since the event of the end may age out meanwhile.
        return after(Archive.SESSIONS, 0, EventFilter.ALL.ofKey(process), AT_ONCE).stream()
                .filter(change -> !change.type().equals(Archive.OPENED))
                .map(StampedEvent::position)
                .findFirst()
                .or(() -> database.read(() -> database.events().end(cluster, process)).map(Position::new));
    }

    /** Events of a topic after a sequence, oldest first. */
    public List<StampedEvent> after(TopicName topic, long sequence, EventFilter query, int limit) {
        Specification<EventRow> later = (row, all, is) -> is.greaterThan(row.get("place").get("sequence"), sequence);
        return read(matching(query.ofTopic(topic)).and(later), bySequence(query), limit);
    }

    /**
     * Matching events of a topic after a sequence, without a gap: it ends before the first event that is not archived,
     * or when the page is large enough.
     */
    public EventArchive.Page excerpt(TopicName topic, long sequence, EventFilter query, int limit) {
        return database.read(() -> {
            // First, since more may come.
            long last = database.events().lastBefore(cluster, topic.text(), Long.MAX_VALUE).orElse(0L);
            var next = database.events().firstAfter(cluster, topic.text(), sequence);
            if (last <= sequence || !next.equals(Optional.of(sequence + 1))) {
                return new EventArchive.Page(List.of(), sequence, next);
            }
            var all = new SequenceRange(cluster, topic.text(), sequence, last);
            var found = page(query.ofTopic(topic), all, limit);
            boolean isAll = found.size() < limit && EventSize.ofAll(found) < LARGE;
            return withoutGaps(found, isAll ? all : all.until(lastOf(found)));
        });
    }

    private EventArchive.Page withoutGaps(List<StampedEvent> found, SequenceRange read) {
        if (database.events().count(read) == read.through() - read.after()) {
            return new EventArchive.Page(found, read.through(), Optional.empty());
        }
        long through = database.events().beforeGap(read).orElse(read.after());
        var first = database.events().firstAfter(cluster, read.topic(), read.after());
        if (!first.equals(Optional.of(read.after() + 1))) { // the oldest have aged out during the search
            return new EventArchive.Page(List.of(), read.after(), first);
        }
        return new EventArchive.Page(
                found.stream().filter(event -> event.sequence() <= through).toList(),
                through,
                database.events().firstAfter(cluster, read.topic(), through));
    }

    /** Stops when the page is large, to save memory; the caller asks for the rest later. */
    private List<StampedEvent> page(EventFilter query, SequenceRange of, int limit) {
        var found = new ArrayList<StampedEvent>();
        for (long bytes = 0; found.size() < limit && bytes < LARGE; ) {
            long from = found.isEmpty() ? of.after() : lastOf(found);
            Specification<EventRow> within = (row, all, is) ->
                    is.between(row.get("place").get("sequence"), from + 1, of.through());
            int most = Math.min(AT_ONCE, limit - found.size());
            List<StampedEvent> some = read(matching(query).and(within), bySequence(query), most);
            found.addAll(some);
            bytes += EventSize.ofAll(some);
            if (some.size() < most) {
                break;
            }
        }
        return found;
    }

    /** Names all columns of the best index, although only the last one differs: H2 would read the whole topic. */
    private static Sort bySequence(EventFilter query) {
        var filtered = query.key().map(key -> Sort.by("key")).or(() -> query.type().map(type -> Sort.by("type")));
        return Sort.by("place.cluster", "place.topic")
                .and(filtered.orElse(Sort.unsorted()))
                .and(Sort.by("place.sequence"));
    }

    private static long lastOf(List<StampedEvent> events) {
        return events.getLast().sequence();
    }

    /** Those of the given events that are archived, newest first. Ends sooner if they take 16 MiB. */
    public List<StampedEvent> find(Collection<EventId> ids) {
        return database.read(() -> {
            var found = new ArrayList<StampedEvent>();
            long bytes = 0;
            for (var rest = newestFirst(ids).iterator(); rest.hasNext() && bytes < MOST_OF_NEIGHBOURS; ) {
                var event = find(rest.next()).stream().toList();
                database.forget();
                found.addAll(event);
                bytes += EventSize.ofAll(event);
            }
            return found;
        });
    }

    private Collection<EventId> newestFirst(Collection<EventId> ids) {
        if (ids.size() < 2) {
            return ids;
        }
        var positions = new HashMap<EventId, Long>();
        ids.forEach(id -> database.events()
                .position(cluster, id.process(), id.number())
                .ifPresent(position -> positions.put(id, position)));
        // Within one decree, the events of the cluster itself come last.
        var oldestFirst = Comparator.<EventId, Long>comparing(positions::get).thenComparing(EventId::isOfSynod);
        return positions.keySet().stream().sorted(oldestFirst.reversed()).toList();
    }

    /**
     * Events whose stamp includes this one, and none of the others; oldest first. Checks only the first {@code limit}
     * events that know its process, or that have a floor. Ends sooner if those that it has found take 16 MiB.
     */
    public List<StampedEvent> knowing(StampedEvent event, int limit) {
        String process = event.id().process();
        Specification<EventRow> naming = (row, all, is) -> is.and(
                is.greaterThanOrEqualTo(row.get("position"), event.position().number()),
                is.or(
                        is.like(row.get("vector"), "%" + process.replaceAll("[\\\\%_]", "\\\\$0") + "=%", '\\'),
                        is.like(row.get("vector"), "%" + VectorClock.FLOOR + "=%")),
                is.or(
                        is.notEqual(row.get("process"), process),
                        is.greaterThan(row.get("number"), event.id().number())));
        var all = matching(EventFilter.ALL).and(naming);
        var found = new ArrayList<StampedEvent>();
        var rest = all;
        for (int left = limit; left > 0 && EventSize.ofAll(found) < MOST_OF_NEIGHBOURS; left -= AT_ONCE) {
            var some = read(rest, BY_LEDGER, Math.min(AT_ONCE, left));
            for (var later : some) {
                var stamp = later.stamp();
                if (stamp.knows(event.stamp()) && found.stream().noneMatch(near -> stamp.knows(near.stamp()))) {
                    found.add(later);
                }
            }
            if (some.size() < AT_ONCE) {
                break;
            }
            rest = all.and(behind(some.getLast()));
        }
        return found;
    }

    /** The rows after this event in the order {@link #BY_LEDGER}. */
    private static Specification<EventRow> behind(StampedEvent event) {
        return (row, all, is) -> {
            var position = row.<Long>get("position");
            var topic = row.get("place").<String>get("topic");
            var sequence = row.get("place").<Long>get("sequence");
            return is.and(
                    is.ge(position, event.position().number()),
                    is.or(
                            is.gt(position, event.position().number()),
                            is.greaterThan(topic, event.topic().text()),
                            is.and(is.equal(topic, event.topic().text()), is.gt(sequence, event.sequence()))));
        };
    }

    /**
     * Events after a position, in the order of the ledger. Events of one decree have the same position. To continue
     * after the last event found, ask again from before its position, and skip the known events.
     */
    public List<StampedEvent> after(Position position, EventFilter query, int limit) {
        Specification<EventRow> later = (row, all, is) -> is.greaterThan(row.get("position"), position.number());
        return read(matching(query).and(later), BY_LEDGER, limit);
    }

    private List<StampedEvent> read(Specification<EventRow> which, Sort order, int limit) {
        return database.read(() -> database.events()
                .findBy(which, found -> found.sortBy(order).limit(limit).all().stream()
                        .map(EventRow::event)
                        .toList()));
    }

    private Specification<EventRow> matching(EventFilter query) {
        return (row, all, is) -> is.and(predicates(query, row, is));
    }

    private List<Predicate> predicates(EventFilter query, Root<EventRow> row, CriteriaBuilder is) {
        var predicates = new ArrayList<Predicate>();
        predicates.add(is.equal(row.get("place").get("cluster"), cluster));
        query.topic().ifPresent(topic -> predicates.add(is.equal(row.get("place").get("topic"), topic.text())));
        query.type().ifPresent(type -> predicates.add(hasName(row.get("type"), type, is)));
        query.key().ifPresent(key -> predicates.add(is.equal(row.get("key"), Keys.stored(key))));
        query.process().ifPresent(process -> predicates.add(hasName(row.get("process"), process, is)));
        query.from().map(ArchiveReader::kept).ifPresent(from -> predicates.add(
                is.greaterThanOrEqualTo(row.<Instant>get("publishedAt"), from)));
        query.until().map(ArchiveReader::kept).ifPresent(until -> predicates.add(
                is.lessThan(row.<Instant>get("publishedAt"), until)));
        query.before().map(stamp -> past(stamp, row, is)).ifPresent(predicates::add);
        return predicates;
    }

    /**
     * No name contains the character 0, and PostgreSQL fails if a query does. {@link Keys#stored} would miss events:
     * types are stored unescaped, and may contain its escape character.
     */
    private static Predicate hasName(Expression<String> column, String name, CriteriaBuilder is) {
        return name.indexOf(0) < 0 ? is.equal(column, name) : is.disjunction();
    }

    /** Like {@link CausalStamp#knows}, without the event itself. */
    private static Predicate past(CausalStamp stamp, Root<EventRow> row, CriteriaBuilder is) {
        var known = new ArrayList<Predicate>();
        known.add(is.le(row.<Long>get("lamport"), stamp.vector().floor()));
        stamp.vector().without(VectorClock.FLOOR).forEach((process, count) -> known.add(is.and(
                is.equal(row.get("process"), process),
                is.le(row.<Long>get("number"), process.equals(stamp.process()) ? count - 1 : count))));
        return is.or(known);
    }

    /** Databases store microseconds, and differ in how they round the rest. They fail for distant years. */
    private static Instant kept(Instant time) {
        long seconds = Math.clamp(time.getEpochSecond(), -FARTHEST.toSeconds(), FARTHEST.toSeconds());
        return Instant.ofEpochSecond(seconds, time.getNano()).truncatedTo(ChronoUnit.MICROS);
    }
}
