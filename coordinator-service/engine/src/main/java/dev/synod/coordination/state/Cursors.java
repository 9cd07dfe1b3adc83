package dev.synod.coordination.state;

import dev.synod.coordination.Command;
import dev.synod.coordination.Counting;
import dev.synod.coordination.CursorLags;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.CursorView.Failing;
import dev.synod.coordination.CursorView.Failure;
import dev.synod.coordination.CursorView.Pending;
import dev.synod.coordination.CursorView.Store;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.EventCommandCodec;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.CursorTable;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.event.UnreadEvents.Hold;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Applies the commands about cursors, and stores what feature level 12 adds to a cursor: whether it holds its unread
 * events, and what its listener and operators tell each other.
 *
 * <p>A listener moves its cursor only if it names the cursor's revision. Otherwise its next report would undo an
 * operator's move, or create a deleted cursor again.
 */
final class Cursors implements StateSection {

    /** The memory of a cursor's details, and of its topic's entries for them, without the texts. */
    private static final int DETAILS = 330;

    /** The memory of a failure, without its message. */
    private static final int FAILURE = 90;

    /** How many cursors can be looked at in the time that changing one entry takes. */
    private static final int CURSORS_A_STEP = 10;

    private final int most;
    private final StateMeter meter;
    private final TopicTable topics;
    private final CursorTable table;
    private final NavigableMap<TopicName, NavigableMap<ConsumerName, Details>> details = new TreeMap<>();

    /** @param most how many cursors all topics may have together */
    Cursors(int most, StateMeter meter, TopicTable topics) {
        this.most = most;
        this.meter = meter;
        this.topics = topics;
        table = topics.cursors();
    }

    /** @param hold empty if the cursor holds nothing */
    private record Details(
            Optional<Hold> hold,
            Optional<Store> store,
            Position revision,
            Optional<Pending> pending,
            Optional<Failing> failing) {

        /** Those of a cursor that nobody has moved since level 11. */
        static final Details UNTOUCHED =
                new Details(Optional.empty(), Optional.empty(), new Position(1), Optional.empty(), Optional.empty());

        long size(CursorTable.Cursor cursor) {
            long names = StateMeter.sizeOfName(cursor.topic().text()) + StateMeter.sizeOfName(cursor.consumer().text());
            return DETAILS + names + failing.map(it -> sizeOf(it.failure())).orElse(0L);
        }
    }

    private static long sizeOf(Failure failure) {
        return FAILURE + Counting.sizeOf(failure.message());
    }

    CursorTable table() {
        return table;
    }

    // ---- changes

    Outcome set(Command.SetCursor asked, Transition transition) {
        var put = asked.put();
        var cursor = new CursorTable.Cursor(put.topic(), put.consumer());
        Optional<Long> before = table.find(put.topic(), put.consumer());
        Position revision = before.isEmpty() ? Position.ZERO : find(cursor).orElse(Details.UNTOUCHED).revision();
        if (!asked.revision().orElse(revision).equals(revision)) {
            return stands(cursor);
        }
        long last = topics.seen(put.topic()).last();
        if (put.sequence() > last) {
            return new Outcome.BeyondLast(last);
        }
        boolean hasDetails = meter.rules().includes(Rules.LEVEL_12) || find(cursor).isPresent();
        Optional<Outcome> refusal = before.isEmpty() ? refusalOfNew(cursor, hasDetails) : Optional.empty();
        if (refusal.isPresent()) {
            return refusal.get();
        }
        long sequence =
                put.rewind() == Command.Rewind.ALLOWED ? put.sequence() : Math.max(put.sequence(), before.orElse(0L));
        table.put(cursor, sequence);
        if (before.isEmpty()) {
            topics.cursorsChanged(put.topic());
        }
        if (hasDetails) {
            put(cursor, after(asked, before, hold(asked, cursor, sequence, last), transition));
            holdAgain(put.topic());
        }
        return stands(cursor);
    }

    private Optional<Outcome> refusalOfNew(CursorTable.Cursor cursor, boolean hasDetails) {
        if (table.count() >= most) {
            return Optional.of(new Outcome.QuotaReached(
                    "limit reached: " + most + " cursors of all topics" + EventPublisher.DELETE_SOME));
        }
        if (table.isFullFor(cursor.topic())) {
            return Optional.of(new Outcome.QuotaReached("limit reached: " + CursorTable.MOST_OF_ONE_TOPIC
                    + " cursors of topic " + cursor.topic() + EventPublisher.DELETE_SOME));
        }
        return meter.refusal(cursor.size() + (hasDetails ? Details.UNTOUCHED.size(cursor) : 0));
    }

    /** Returns what a cursor holds at its new sequence. What has used the topic's part goes on using it. */
    private Optional<Hold> hold(Command.SetCursor asked, CursorTable.Cursor cursor, long sequence, long last) {
        Optional<Details> known = find(cursor);
        boolean holds = asked.holds().orElse(known.isEmpty() || known.get().hold().isPresent());
        long countedAfter = known.flatMap(Details::hold).map(Hold::countedAfter).orElse(last);
        return holds && !cursor.topic().isReserved()
                ? Optional.of(new Hold(sequence, Math.max(sequence, countedAfter)))
                : Optional.empty();
    }

    /** @param before the cursor's sequence before the command; empty if it is new */
    private Details after(Command.SetCursor asked, Optional<Long> before, Optional<Hold> hold, Transition transition) {
        var put = asked.put();
        Details old = find(new CursorTable.Cursor(put.topic(), put.consumer())).orElse(Details.UNTOUCHED);
        Optional<Store> store = asked.store().or(old::store);
        if (asked.revision().isPresent()) {
            Position revision = before.isEmpty() ? transition.position() : old.revision();
            var failing = asked.failure().map(failure -> failing(failure, old, transition.at()));
            return new Details(hold, store, revision, Optional.empty(), failing);
        }
        if (put.rewind() == Command.Rewind.ALLOWED) {
            return new Details(hold, store, transition.position(), Optional.of(Pending.REWIND), Optional.empty());
        }
        if (before.isPresent() && put.sequence() <= before.get()) {
            return new Details(hold, store, old.revision(), old.pending(), old.failing());
        }
        // A consumer that names no store confirms nothing, so this request is its own.
        var pending = store.map(named -> old.pending().orElse(Pending.FORWARD));
        return new Details(hold, store, transition.position(), pending, Optional.empty());
    }

    /** A report is never refused. If the memory is used up, it loses its message. */
    private Failing failing(Failure failure, Details old, Instant now) {
        Instant since = old.failing()
                .filter(earlier -> earlier.failure().sequence() == failure.sequence())
                .map(Failing::since)
                .orElse(now);
        return new Failing(
                meter.withholds(sizeOf(failure)) ? new Failure(failure.sequence(), failure.attempts(), "") : failure,
                since);
    }

    void forget(CursorTable.Cursor cursor) {
        table.forget(cursor);
        topics.cursorsChanged(cursor.topic());
        if (remove(cursor)) {
            holdAgain(cursor.topic());
        }
    }

    /**
     * Deletes the cursors of a topic that is deleted. Those of listeners go to its end instead: a listener stops if its
     * cursor is gone, and it must get the topic's next event.
     */
    void topicDeleted(TopicName topic, Transition transition) {
        boolean hadDetails = details.containsKey(topic);
        long last = topics.seen(topic).last();
        for (String consumer : table.consumers(topic).keySet()) {
            var cursor = new CursorTable.Cursor(topic, new ConsumerName(consumer));
            Details old = find(cursor).orElse(Details.UNTOUCHED);
            if (old.store().isPresent()) {
                moveToEnd(cursor, last, transition);
            } else {
                table.forget(cursor);
                remove(cursor);
            }
        }
        if (hadDetails) {
            holdAgain(topic);
        }
    }

    /**
     * Moves the cursors that were at the end of a topic without events to its new end. Forgotten names have raised the
     * sequence at which such topics begin, and a listener would stop at the gap. Visits every cursor.
     *
     * @param before the last sequence of those topics until then
     */
    void followRaisedEnd(long before, long now, Transition transition) {
        meter.work(table.count() / CURSORS_A_STEP);
        var passed = new ArrayList<CursorTable.Cursor>();
        table.forEach((cursor, sequence) -> {
            boolean hasEvents = topics.names().contains(cursor.topic().text());
            if (!hasEvents && sequence >= before && sequence < now && topics.seen(cursor.topic()).last() == now) {
                passed.add(cursor);
            }
        });
        passed.forEach(cursor -> moveToEnd(cursor, now, transition));
        passed.stream().map(CursorTable.Cursor::topic).distinct().forEach(this::holdAgain);
    }

    private void moveToEnd(CursorTable.Cursor cursor, long last, Transition transition) {
        table.put(cursor, last);
        find(cursor).ifPresent(old -> {
            var hold = old.hold().map(held -> new Hold(last, last));
            var pending = old.store().map(ofListener -> Pending.FORWARD);
            put(cursor, new Details(hold, old.store(), transition.position(), pending, Optional.empty()));
        });
    }

    private void holdAgain(TopicName topic) {
        meter.work(of(topic).size() / CURSORS_A_STEP);
        topics.hold(topic, holdOfAll(topic));
        topics.trim(topic);
    }

    private Optional<Hold> holdOfAll(TopicName topic) {
        return of(topic).values().stream().flatMap(cursor -> cursor.hold().stream()).reduce(Hold::and);
    }

    private void put(CursorTable.Cursor cursor, Details now) {
        Details old = details.computeIfAbsent(cursor.topic(), first -> new TreeMap<>()).put(cursor.consumer(), now);
        meter.grow(now.size(cursor) - (old == null ? 0 : old.size(cursor)));
    }

    /** Returns whether the cursor had details. */
    private boolean remove(CursorTable.Cursor cursor) {
        Optional<Details> old = find(cursor);
        if (old.isPresent()) {
            meter.shrink(old.get().size(cursor));
            of(cursor.topic()).remove(cursor.consumer());
            details.computeIfPresent(cursor.topic(), (topic, others) -> others.isEmpty() ? null : others);
        }
        return old.isPresent();
    }

    // ---- queries

    private NavigableMap<ConsumerName, Details> of(TopicName topic) {
        return details.getOrDefault(topic, Collections.emptyNavigableMap());
    }

    private Optional<Details> find(CursorTable.Cursor cursor) {
        return Optional.ofNullable(of(cursor.topic()).get(cursor.consumer()));
    }

    private Outcome stands(CursorTable.Cursor cursor) {
        return seen(cursor).<Outcome>map(Outcome.CursorStands::new).orElseGet(Outcome.NoSuchCursor::new);
    }

    Optional<CursorView> seen(CursorTable.Cursor cursor) {
        return table.find(cursor.topic(), cursor.consumer()).map(sequence -> seen(cursor, sequence));
    }

    /** Returns the cursors of a topic, by name. */
    List<CursorView> seen(TopicName topic) {
        return table.consumers(topic).entrySet().stream()
                .map(one -> seen(new CursorTable.Cursor(topic, new ConsumerName(one.getKey())), one.getValue()))
                .toList();
    }

    private CursorView seen(CursorTable.Cursor cursor, long sequence) {
        Details its = find(cursor).orElse(Details.UNTOUCHED);
        return new CursorView(
                cursor.topic(),
                cursor.consumer(),
                sequence,
                its.hold().isPresent(),
                its.store(),
                its.revision(),
                its.pending(),
                its.failing(),
                topics.unread(cursor.topic(), sequence, its.hold()));
    }

    /** Visits every cursor. */
    CursorLags lags(int limit) {
        var behind = new ArrayList<CursorView>();
        table.forEach((cursor, sequence) -> {
            boolean fails = find(cursor).flatMap(Details::failing).isPresent();
            if (fails || sequence < topics.seen(cursor.topic()).last()) {
                behind.add(seen(cursor, sequence));
            }
        });
        behind.sort(CursorLags.WORST_FIRST);
        return new CursorLags(
                List.copyOf(behind.subList(0, Math.min(limit, behind.size()))),
                topics.unread().counted(),
                meter.shareOfUnread());
    }

    /** Returns the refusal of new events if the topic has used its part. It names the cursor that uses most. */
    Optional<Outcome> refusalOfEvents(TopicName topic) {
        if (!topics.hasUsedPart(topic)) {
            return Optional.empty();
        }
        meter.work(of(topic).size() / CURSORS_A_STEP);
        return of(topic).entrySet().stream()
                .filter(cursor -> cursor.getValue().hold().isPresent())
                .min(Comparator.comparingLong(cursor -> cursor.getValue().hold().orElseThrow().countedAfter()))
                .flatMap(slowest -> seen(new CursorTable.Cursor(topic, slowest.getKey())))
                .map(Outcome.TopicFull::new);
    }

    // ---- as bytes

    @Override
    public boolean isEmpty() {
        return details.isEmpty();
    }

    @Override
    public long bytes() {
        long bytes = 0;
        for (var cursor : table.all()) {
            bytes += find(cursor).map(its -> its.size(cursor)).orElse(0L);
        }
        return bytes;
    }

    /** Writes the details of each cursor, in the order of the table. */
    @Override
    public void write(Writer out) {
        table.all().forEach(cursor -> out.optional(find(cursor), Cursors::write));
    }

    private static void write(Writer out, Details its) {
        out.optional(its.hold(), (writer, hold) -> writer.number(hold.countedAfter() - hold.after()))
                .optional(its.store(), EventCommandCodec::writeStore)
                .number(its.revision().number())
                .optional(its.pending(), (writer, pending) -> writer.tag(pending == Pending.REWIND ? 1 : 0))
                .optional(its.failing(), (writer, failing) ->
                        EventCommandCodec.writeFailure(writer.instant(failing.since()), failing.failure()));
    }

    @Override
    public void read(Reader in) {
        table.all().forEach(cursor -> in.optional(reader -> read(cursor, reader)).ifPresent(its -> put(cursor, its)));
        details.keySet().forEach(topic -> topics.hold(topic, holdOfAll(topic)));
    }

    private Details read(CursorTable.Cursor cursor, Reader in) {
        long sequence = table.find(cursor.topic(), cursor.consumer()).orElseThrow();
        Optional<Long> uncounted = in.optional(Reader::number);
        long unread = topics.seen(cursor.topic()).last() - sequence;
        if (uncounted.isPresent() && (uncounted.get() > unread || cursor.topic().isReserved())) {
            throw Reader.malformed(cursor + " holds events that it cannot hold");
        }
        return new Details(
                uncounted.map(events -> new Hold(sequence, sequence + events)),
                in.optional(EventCommandCodec::store),
                Parts.position(in),
                in.optional(reader -> reader.flag("a pending move") ? Pending.REWIND : Pending.FORWARD),
                in.optional(reader -> {
                    Instant since = reader.instant();
                    return new Failing(EventCommandCodec.failure(reader), since);
                }));
    }
}
