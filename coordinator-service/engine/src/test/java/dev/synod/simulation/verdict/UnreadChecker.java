package dev.synod.simulation.verdict;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.TopicView;
import dev.synod.coordination.event.CursorTable;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.Operation.Fate;
import dev.synod.simulation.law.Law;
import dev.synod.simulation.verdict.Chronicle.Replayed;
import dev.synod.simulation.world.Mark;
import dev.synod.simulation.world.Marks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the cursors as their clients have asked for them, and sees that no decree trims an event after one that
 * holds. Spec: {@code Outbox.tla}. Law: UNREAD_KEPT.
 */
final class UnreadChecker {

    private final Marks marks;

    /** The commands that were answered, by position. Of the others, the ledger tells what was asked. */
    private final Map<Position, Command> answered = new HashMap<>();

    private final Map<CursorTable.Cursor, Followed> cursors = new HashMap<>();

    /** The first stored sequence of each topic with a cursor, after the decree before. */
    private final Map<TopicName, Long> firsts = new HashMap<>();

    private record Followed(long sequence, boolean holds) {}

    UnreadChecker(List<Operation> operations, Marks marks) {
        this.marks = marks;
        operations.stream()
                .filter(operation -> operation.fate() == Fate.DONE)
                .forEach(operation -> operation.meant().ifPresent(asked -> answered.put(operation.position(), asked)));
    }

    void check(Chronicle chronicle) {
        chronicle.replay(replayed -> {
            replayed.entry().meant().ifPresent(decreed ->
                    note(answered.getOrDefault(replayed.entry().position(), decreed), replayed));
            cursors.forEach((cursor, reading) -> check(cursor, reading, replayed));
            firsts.replaceAll((topic, before) -> replayed.state().topics().seen(topic).first());
        });
    }

    private void note(Command command, Replayed replayed) {
        if (command instanceof Command.ForgetCursor(var topic, var consumer)) {
            cursors.remove(new CursorTable.Cursor(topic, consumer));
        } else if (replayed.outcome().orElseThrow() instanceof Outcome.CursorStands(var stands)) {
            var cursor = new CursorTable.Cursor(stands.topic(), stands.consumer());
            boolean held = !cursors.containsKey(cursor) || cursors.get(cursor).holds();
            boolean holds = command instanceof Command.SetCursor set ? set.holds().orElse(held) : held;
            cursors.put(cursor, new Followed(stands.sequence(), holds && !stands.topic().isReserved()));
            firsts.putIfAbsent(stands.topic(), replayed.state().topics().seen(stands.topic()).first());
        }
    }

    private void check(CursorTable.Cursor cursor, Followed reading, Replayed replayed) {
        if (!reading.holds()) {
            return;
        }
        var topics = replayed.state().topics();
        TopicView topic = topics.seen(cursor.topic());
        Law.UNREAD_KEPT.check(
                topic.first() <= Math.max(reading.sequence() + 1, firsts.getOrDefault(cursor.topic(), 0L)),
                () -> topic + " after " + replayed.entry().position() + ", with " + cursor + " at " + reading);
        if (topics.archived().isEmpty() && topic.events() > topics.window().events()) {
            marks.reached(Mark.CURSOR_HELD_EVENTS);
        }
    }
}
