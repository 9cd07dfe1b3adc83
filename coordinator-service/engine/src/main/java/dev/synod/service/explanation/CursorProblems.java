package dev.synod.service.explanation;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.coordination.CursorView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds listeners that stop their topic, will stop it, fail, or have lost events. Each has at most one problem. */
public final class CursorProblems {

    /** From this use of its topic's part on, a listener is behind. */
    private static final double MUCH = 0.25;

    /** A listener of a quiet topic is behind if an event has waited for so long. */
    private static final Duration LONG = Duration.ofMinutes(15);

    /** The only error: the others are warnings. */
    private static final String FULL = "topic-full";

    private CursorProblems() {}

    /** @param hasArchive whether readers get trimmed events from an archive */
    static List<Item> of(List<CursorView> cursors, boolean hasArchive, Viewer viewer) {
        return cursors.stream()
                .filter(cursor -> viewer.mayRead(Subject.Kind.topic, cursor.topic().text()))
                .flatMap(cursor -> of(cursor, hasArchive, viewer).stream())
                .toList();
    }

    private static Optional<Item> of(CursorView cursor, boolean hasArchive, Viewer viewer) {
        var unread = cursor.unread();
        if (isKeeper(cursor) && !unread.fillsPart()) {
            return Optional.empty(); // it is behind while dead letters wait, which are a problem of their own
        }
        String failure = cursor.failing().map(failing -> describe(failing, viewer)).orElse("");
        if (unread.fillsPart()) {
            return item(FULL, describeFull(cursor) + failure, remedy(cursor), cursor);
        }
        if (cursor.failing().isPresent()) {
            String text = describe(cursor, viewer) + failure;
            return item("listener-failing", text, remedy(cursor), cursor);
        }
        // A listener that has named its store and holds nothing skips what is trimmed.
        boolean mayLose = cursor.topic().isReserved() || (cursor.store().isPresent() && !cursor.holds());
        if (unread.lost() > 0 && !hasArchive && !mayLose) {
            return lost(cursor);
        }
        boolean isOld = unread.since().filter(at -> Duration.between(at, viewer.now()).compareTo(LONG) > 0).isPresent();
        return cursor.holds() && (unread.usedRatio() >= MUCH || isOld)
                ? item("listener-behind", describe(cursor, viewer), remedy(cursor), cursor)
                : Optional.empty();
    }

    private static boolean isKeeper(CursorView cursor) {
        return cursor.consumer().equals(DeadLetterFacts.KEEPER)
                || cursor.consumer().equals(DeadLetterFacts.KEEPER_OF_MARKS);
    }

    /** Returns the problem of a listener that runs, and has no cursor. */
    static Item withoutCursor(String listener) {
        return new Item(
                "listener-stopped",
                Severity.warning,
                "Listener " + listener + " runs but processes nothing, because it has no cursor.",
                Optional.of("If the cursor was deleted: synod listeners move TOPIC " + listener + " SEQUENCE --create."
                        + " Else read the log of its leader."),
                Optional.of(new Subject(Subject.Kind.election, ApplicationFacts.LISTENER + listener)),
                Optional.of(listener));
    }

    private static Optional<Item> lost(CursorView cursor) {
        long lost = cursor.unread().lost();
        return item(
                "listener-lost-events",
                "Topic " + cursor.topic() + " has deleted " + TimeText.counted(lost, "event") + " that listener "
                        + cursor.consumer() + " has not read.",
                "To go on without them: " + command("move", cursor) + " " + (cursor.sequence() + lost)
                        + ". If the listener is gone for good: " + command("delete", cursor),
                cursor);
    }

    /** Says that a topic refuses events because of this cursor. */
    public static String describeFull(CursorView cursor) {
        return "Topic " + cursor.topic() + " refuses new events, because listener " + cursor.consumer()
                + " has not read " + TimeText.counted(cursor.unread().events(), "event") + ", from sequence "
                + (cursor.sequence() + 1) + " on.";
    }

    private static String describe(CursorView cursor, Viewer viewer) {
        var unread = cursor.unread();
        return "Listener " + cursor.consumer() + " has not read " + TimeText.counted(unread.events(), "event")
                + " of topic " + cursor.topic()
                + unread.since().map(at -> ", the oldest for " + viewer.since(at)).orElse("") + "."
                + (cursor.holds()
                        ? " They take " + (int) (100 * unread.usedRatio()) + " % of the topic's memory for unread"
                                + " events. At 100 %, its publishers get 429."
                        : "");
    }

    private static String describe(CursorView.Failing failing, Viewer viewer) {
        var failure = failing.failure();
        return " It has failed with event " + failure.sequence() + " for " + viewer.since(failing.since())
                + (failure.message().isEmpty() ? "." : ": " + failure.message());
    }

    /** Says what an operator can do about a listener that does not get on. */
    public static String remedy(CursorView cursor) {
        if (isKeeper(cursor)) {
            return "Deliver the oldest dead letters again, or drop them. synod dead-letters lists them";
        }
        return "Repair or start the listener. To pass over its next event: " + command("skip", cursor)
                + ". If it is gone for good: " + command("delete", cursor);
    }

    private static String command(String verb, CursorView cursor) {
        return "synod listeners " + verb + " " + cursor.topic() + " " + cursor.consumer();
    }

    private static Optional<Item> item(String code, String text, String remedy, CursorView cursor) {
        var severity = code.equals(FULL) ? Severity.error : Severity.warning;
        var about = new Subject(Subject.Kind.topic, cursor.topic().text());
        return Optional.of(new Item(
                code, severity, text, Optional.of(remedy), Optional.of(about), Optional.of(cursor.consumer().text())));
    }
}
