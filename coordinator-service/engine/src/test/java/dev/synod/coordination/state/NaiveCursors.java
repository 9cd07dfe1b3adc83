package dev.synod.coordination.state;

import dev.synod.coordination.Command;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.CursorView.Failing;
import dev.synod.coordination.CursorView.Pending;
import dev.synod.coordination.CursorView.Store;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rules of cursors once more, for {@link NaiveEvents}. It counts no unread events: see {@link Bare}. */
final class NaiveCursors {

    private final int most;
    private final Map<List<Object>, ACursor> cursors = new LinkedHashMap<>();

    private static final class ACursor {
        long sequence;
        boolean holds = true;
        Optional<Store> store = Optional.empty();
        Position revision = Position.ZERO;
        Optional<Pending> pending = Optional.empty();
        Optional<Failing> failing = Optional.empty();
    }

    NaiveCursors(int most) {
        this.most = most;
    }

    Optional<Long> find(Object topic, Object consumer) {
        return Optional.ofNullable(cursors.get(List.of(topic, consumer))).map(cursor -> cursor.sequence);
    }

    boolean hasAny(TopicName topic) {
        return cursors.keySet().stream().anyMatch(key -> key.getFirst().equals(topic));
    }

    boolean holds(StampedEvent event) {
        return cursors.entrySet().stream().anyMatch(cursor -> cursor.getKey().getFirst().equals(event.topic())
                && cursor.getValue().holds
                && cursor.getValue().sequence < event.sequence());
    }

    void forget(TopicName topic, ConsumerName consumer) {
        cursors.remove(List.of(topic, consumer));
    }

    void deleted(TopicName topic, long last, Position now) {
        cursors.entrySet().removeIf(it -> it.getKey().getFirst().equals(topic) && it.getValue().store.isEmpty());
        cursors.forEach((names, cursor) -> {
            if (names.getFirst().equals(topic)) {
                cursor.sequence = last;
                moved(cursor, Optional.of(Pending.FORWARD), now);
            }
        });
    }

    Outcome set(Command.SetCursor asked, long last, Position now, Instant wall) {
        var put = asked.put();
        List<Object> names = List.of(put.topic(), put.consumer());
        boolean isNew = !cursors.containsKey(names);
        ACursor cursor = cursors.getOrDefault(names, new ACursor());
        if (asked.revision().isPresent() && !asked.revision().get().equals(cursor.revision)) {
            return isNew ? new Outcome.NoSuchCursor() : stands(put, cursor);
        }
        if (put.sequence() > last) {
            return new Outcome.BeyondLast(last);
        }
        if (isNew && cursors.size() == most) {
            return new Outcome.QuotaReached("");
        }
        cursors.put(names, cursor);
        boolean rewinds = put.rewind() == Command.Rewind.ALLOWED;
        boolean moves = isNew || rewinds || put.sequence() > cursor.sequence;
        cursor.sequence = moves ? put.sequence() : cursor.sequence;
        cursor.holds = asked.holds().orElse(cursor.holds) && !put.topic().isReserved();
        cursor.store = asked.store().isPresent() ? asked.store() : cursor.store;
        if (asked.revision().isPresent()) {
            cursor.revision = isNew ? now : cursor.revision;
            cursor.pending = Optional.empty();
            var before = cursor.failing;
            cursor.failing = asked.failure().map(failure -> new Failing(
                    failure,
                    before.isPresent() && before.get().failure().sequence() == failure.sequence()
                            ? before.get().since()
                            : wall));
        } else if (rewinds) {
            moved(cursor, Optional.of(Pending.REWIND), now);
        } else if (moves) {
            moved(cursor, cursor.store.map(any -> cursor.pending.orElse(Pending.FORWARD)), now);
        }
        return stands(put, cursor);
    }

    private static void moved(ACursor cursor, Optional<Pending> pending, Position now) {
        cursor.revision = now;
        cursor.pending = pending;
        cursor.failing = Optional.empty();
    }

    private static Outcome stands(Command.PutCursor put, ACursor it) {
        return new Outcome.CursorStands(new CursorView(
                put.topic(), put.consumer(), it.sequence, it.holds, it.store, it.revision, it.pending, it.failing,
                Bare.NOTHING_UNREAD));
    }
}
