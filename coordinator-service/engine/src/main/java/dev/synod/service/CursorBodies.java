package dev.synod.service;

import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.Optional;

/** Converts requests about cursors to commands, and cursors to API records. */
final class CursorBodies {

    private CursorBodies() {}

    /** A parsed request, without the names of its cursor. */
    @FunctionalInterface
    interface Move {

        Command to(TopicName topic, ConsumerName consumer);
    }

    /** Parses a request. The result may be used only if no error was recorded. */
    static Move parse(CursorRequest body, Optional<String> rewind, RequestValidation fields) {
        long sequence = required("sequence", body.sequence(), fields);
        var mayRewind = rewind.flatMap(text -> fields.read("rewind", text, CursorBodies::rewind))
                .orElse(Command.Rewind.IGNORED);
        var store = body.store().flatMap(text -> fields.read("store", text, CursorBodies::store));
        var revision = body.revision().map(given -> new Position(required("revision", body.revision(), fields)));
        if (body.error().isPresent() && body.revision().isEmpty()) {
            fields.reject("error", "is allowed only with revision");
        }
        var failure = body.error().map(error -> failure(error, fields));
        return (topic, consumer) -> {
            var put = new Command.PutCursor(topic, consumer, sequence, mayRewind);
            var set = new Command.SetCursor(put, body.holds(), store, revision, failure);
            return set.equals(new Command.SetCursor(put)) ? put : set; // level 11 has only the first
        };
    }

    private static long required(String field, Optional<? extends Number> given, RequestValidation fields) {
        long number = given.map(Number::longValue).orElse(0L);
        if (given.isEmpty()) {
            fields.reject(field, "is required");
        } else if (number < 0) {
            fields.reject(field, "must be 0 or more");
        }
        return Math.max(0, number);
    }

    private static CursorView.Failure failure(CursorRequest.Failure error, RequestValidation fields) {
        if (error.message().isEmpty()) {
            fields.reject("error.message", "is required");
        }
        return new CursorView.Failure(
                required("error.sequence", error.sequence(), fields),
                (int) required("error.attempts", error.attempts(), fields),
                printable(error.message().orElse("")));
    }

    /** A message may quote an event's data. That must neither fail the report nor steer an operator's terminal. */
    private static String printable(String message) {
        var text = new StringBuilder();
        message.substring(0, Math.min(message.length(), CursorView.Failure.LONGEST_MESSAGE))
                .codePoints()
                .forEach(next -> text.appendCodePoint(switch (Character.getType(next)) {
                    case Character.CONTROL, Character.FORMAT, Character.SURROGATE -> ' ';
                    default -> next;
                }));
        return text.toString();
    }

    private static Command.Rewind rewind(String text) {
        return switch (text) {
            case "true" -> Command.Rewind.ALLOWED;
            case "false" -> Command.Rewind.IGNORED;
            default -> throw new IllegalArgumentException("must be true or false");
        };
    }

    private static CursorView.Store store(String text) {
        return switch (text) {
            case "cluster" -> CursorView.Store.CLUSTER;
            case "database" -> CursorView.Store.DATABASE;
            default -> throw new IllegalArgumentException("must be cluster or database");
        };
    }

    static Cursor cursor(CursorView cursor) {
        var unread = cursor.unread();
        return new Cursor(
                cursor.topic().text(),
                cursor.consumer().text(),
                cursor.sequence(),
                unread.events(),
                cursor.holds(),
                cursor.store().map(store -> switch (store) {
                    case CLUSTER -> Cursor.Store.cluster;
                    case DATABASE -> Cursor.Store.database;
                }),
                cursor.revision().number(),
                cursor.pending().map(pending -> switch (pending) {
                    case FORWARD -> Cursor.Pending.forward;
                    case REWIND -> Cursor.Pending.rewind;
                }),
                unread.bytes(),
                unread.limit(),
                unread.lost(),
                unread.since(),
                cursor.failing().map(failing -> new Cursor.Failure(
                        failing.failure().sequence(),
                        failing.failure().attempts(),
                        failing.failure().message(),
                        failing.since())));
    }
}
