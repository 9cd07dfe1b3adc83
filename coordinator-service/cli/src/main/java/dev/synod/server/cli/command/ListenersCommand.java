package dev.synod.server.cli.command;

import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorList;
import dev.synod.api.event.CursorPage;
import dev.synod.api.event.CursorRequest;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.TextTable;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows how far each listener is behind, and why; skips an event, moves a cursor, or deletes one. */
@Command(
        name = "listeners",
        description = {
            "Shows each listener that has a cursor: the last event that it has processed, how many follow, how long "
                    + "the oldest of them has waited, and its last error. USED is how much of its topic's memory for "
                    + "unread events it takes: at 100%%, the topic refuses new events.",
            "",
            "With the name of a topic, it shows the listeners of this topic, and their errors in full."
        },
        synopsisSubcommandLabel = "[skip | move | delete]",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {
            "",
            "Examples:",
            "  synod listeners orders",
            "  synod listeners skip orders billing",
            "  synod listeners move orders billing 1200",
            "  synod listeners delete orders billing"
        },
        subcommands = {ListenersCommand.Skip.class, ListenersCommand.Move.class, ListenersCommand.Delete.class})
public final class ListenersCommand extends ListingCommand<CursorPage> {

    ListenersCommand() {
        super("consumers", CursorPage.class);
    }

    @Override
    TextTable heads() {
        return new TextTable("TOPIC", "LISTENER", "STATE", "AFTER", "LAG", "WAITING", "USED", "LAST ERROR");
    }

    @Override
    void addRows(TextTable table, CursorPage page) {
        page.consumers().forEach(cursor -> addRow(table, cursor));
    }

    private static void addRow(TextTable table, Cursor cursor) {
        table.row(
                cursor.topic(),
                cursor.consumer(),
                state(cursor),
                cursor.sequence(),
                cursor.lag() + (cursor.lost() == 0 ? "" : " (" + cursor.lost() + " lost)"),
                cursor.unreadSince().map(Age::since),
                cursor.holds() ? cursor.usedPercent() + "%" : "-",
                cursor.error().map(error -> "event " + error.sequence() + ": " + firstLine(error.message())));
    }

    private static String state(Cursor cursor) {
        if (cursor.error().isPresent()) {
            return "failing";
        }
        return cursor.pending().isPresent() ? "moved" : cursor.lag() > 0 ? "behind" : "ok";
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }

    @Override
    Optional<String> next(CursorPage page) {
        return page.next();
    }

    @Override
    String nothing() {
        return "No listener has a cursor.";
    }

    @Override
    void showOne(InstanceClient instance, String topic) throws IOException {
        print(instance.get(consumers(topic), WITHIN), CursorList.class, list -> {
            var table = heads();
            var errors = new StringBuilder();
            for (var cursor : list.consumers()) {
                addRow(table, cursor);
                cursor.error().ifPresent(error -> errors.append(explained(cursor, error)));
            }
            return table.isEmpty()
                    ? "No listener has a cursor in the topic " + topic + ".\n"
                    : table.fitting(terminal()) + errors;
        });
    }

    private static String explained(Cursor cursor, Cursor.Failure error) {
        var tries = error.attempts() == 1 ? "once" : error.attempts() + " times";
        return "\n%s has failed %s with event %d, first %s ago:\n%s\n".formatted(
                        cursor.consumer(),
                        tries,
                        error.sequence(),
                        Age.since(error.since()),
                        terminal().wrapped("  ", error.message()))
                + "  → Repair it, or give that event up: synod listeners skip %s %s --event %d\n"
                        .formatted(cursor.topic(), cursor.consumer(), error.sequence());
    }

    private static String consumers(String topic) {
        return "/v1/topics/" + encoded(topic) + "/consumers";
    }

    /** Base of the verbs that change the cursor of one listener. */
    abstract static class CursorCommand extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "TOPIC", description = "the topic")
        private String topic = "";

        @Parameters(index = "1", paramLabel = "LISTENER", description = "the listener; synod listeners lists them")
        private String listener = "";

        final String path() {
            return consumers(topic) + "/" + encoded(listener);
        }

        /** Empty if the listener has no cursor. */
        final Optional<Cursor> read() throws IOException {
            var reply = instance().get(path(), WITHIN);
            return reply.problem().equals(Optional.of("no-such-consumer"))
                    ? Optional.empty()
                    : Optional.of(reply.as(Cursor.class));
        }

        final HttpReply put(long sequence, String query) throws IOException {
            return instance().put(path() + query, new CursorRequest(Optional.of(sequence)), WITHIN);
        }

        final String named() {
            return "the listener " + listener + " of " + topic;
        }

        final int unchanged(String why) {
            err().println("synod: nothing was changed: " + why);
            return ExitCode.FAILED;
        }

        final String noCursor() {
            return named() + " has no cursor. Are the names right? synod listeners lists all.";
        }
    }

    /** Skips an event. */
    @Command(
            name = "skip",
            description = {
                "Lets a listener pass the event with which it fails; if it reports no error, its next event.",
                "",
                "The listener does not get that event again. Other listeners still get it."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:skipped",
                " 1:there is no such listener or event; nothing was changed",
                "69:no instance answered; try again only with --event, or it may skip a second one",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod listeners skip orders billing --event 1201"})
    static final class Skip extends CursorCommand {

        @Option(
                names = "--event",
                paramLabel = "SEQUENCE",
                description = "only if it is this event; then a repeat spares the next one")
        private Optional<Long> event = Optional.empty();

        @Override
        public Integer call() throws IOException {
            var found = read();
            if (found.isEmpty()) {
                return unchanged(noCursor());
            }
            var cursor = found.get();
            if (cursor.lag() == 0) {
                return unchanged(named() + " has no unread event.");
            }
            long next = cursor.error().map(Cursor.Failure::sequence).orElse(cursor.sequence() + 1);
            if (event.isPresent() && event.get() != next) {
                return unchanged(named() + " is at event " + next + ", not at " + event.get() + ".");
            }
            put(next, "").orRefuse();
            out().println("Skipped event " + next + " for " + named() + ".");
            return 0;
        }
    }

    /** Moves a cursor. */
    @Command(
            name = "move",
            description = {
                "Moves a listener's cursor, forward or back. It goes on with the event after this sequence.",
                "",
                "After a move back, it gets events a second time. A listener that is not running takes the move over "
                        + "when it starts."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:moved",
                " 1:there is no such listener; nothing was changed",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod listeners move orders billing 1200"})
    static final class Move extends CursorCommand {

        @Parameters(index = "2", paramLabel = "SEQUENCE", description = "the last event to count as processed, or 0")
        private long sequence;

        @Option(names = "--create", description = "creates the cursor if there is none, for example after a delete")
        private boolean create;

        /** A cursor with a mistyped name would keep events that nobody reads, until the topic refuses new ones. */
        @Override
        public Integer call() throws IOException {
            var before = read();
            if (before.isEmpty() && !create) {
                return unchanged(noCursor() + " To create it, add --create.");
            }
            var moved = put(sequence, "?rewind=true").as(Cursor.class);
            out().println("Moved " + named() + before.map(was -> " from " + was.sequence()).orElse("") + " to "
                    + moved.sequence() + ". Its next event is " + (moved.sequence() + 1) + ".");
            return 0;
        }
    }

    /** Deletes a cursor. */
    @Command(
            name = "delete",
            description = {
                "Deletes a listener's cursor, so that the topic stops keeping events for it.",
                "",
                "Use it for a listener that is gone. One that still runs stops, until its application starts again or "
                        + "you create the cursor with move."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:deleted",
                " 1:there is no such listener; nothing was changed",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod listeners delete orders billing"})
    static final class Delete extends CursorCommand {

        @Override
        public Integer call() throws IOException {
            var before = read();
            if (before.isEmpty()) {
                return unchanged(noCursor());
            }
            instance().delete(path(), WITHIN).orRefuse();
            out().println("Deleted the cursor of " + named() + ". It was at " + before.get().sequence() + ", with a lag"
                    + " of " + before.get().lag() + ".");
            return 0;
        }
    }
}
