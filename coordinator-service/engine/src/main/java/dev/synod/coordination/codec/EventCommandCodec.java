package dev.synod.coordination.codec;

import dev.synod.coordination.Command;
import dev.synod.coordination.CursorView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.PublishId;
import dev.synod.coordination.name.SourceName;
import java.util.ArrayList;

/** Converts the parts of commands about events and cursors to bytes and back. */
public final class EventCommandCodec {

    private static final int IN_LANE = 1;
    private static final int KEY_OF_TOPIC = 2;
    private static final int OF_SOURCE = 3;

    private EventCommandCodec() {}

    static Writer write(Command.Publish publish, Writer out) {
        Parts.write(publish.session(), out);
        out.text(publish.topic().text()).optional(publish.key(), Writer::text).number(publish.keys().size());
        publish.keys().forEach(out::text);
        out.number(publish.drafts().size());
        for (EventDraft draft : publish.drafts()) {
            out.text(draft.type()).optional(draft.key(), Writer::text).block(draft.data().bytes());
            Parts.writeEvents(draft.causes(), out);
        }
        return out;
    }

    static Command.Publish publish(Reader in) {
        var session = Parts.session(in);
        var topic = Parts.topic(in);
        var key = in.optional(Reader::text);
        var keys = new ArrayList<String>();
        for (int left = in.count(); left > 0; left--) {
            keys.add(in.text());
        }
        var drafts = new ArrayList<EventDraft>();
        for (int left = in.count(); left > 0; left--) {
            drafts.add(new EventDraft(
                    in.text(), in.optional(Reader::text), new EventContent.Json(in.block()), Parts.events(in)));
        }
        return new Command.Publish(session, topic, drafts, key, keys);
    }

    static void write(Command.PublishOnce once, Writer out) {
        write(once.publish(), out);
        switch (once.id()) {
            case PublishId.InLane(int lane, long number) -> out.tag(IN_LANE).number(lane).number(number);
            case PublishId.KeyOfTopic(var key) -> out.tag(KEY_OF_TOPIC).text(key);
            case PublishId.OfSource(var source, long number, var mark) ->
                out.tag(OF_SOURCE).text(source.text()).number(number).text(mark);
        }
    }

    static Command.PublishOnce publishOnce(Reader in) {
        var publish = publish(in);
        int kind = in.tag();
        return new Command.PublishOnce(publish, switch (kind) {
            case IN_LANE -> new PublishId.InLane(in.count(), in.number());
            case KEY_OF_TOPIC -> new PublishId.KeyOfTopic(in.text());
            case OF_SOURCE -> new PublishId.OfSource(new SourceName(in.text()), in.number(), in.text());
            default -> throw Reader.malformed("no id of a request to publish has the number " + kind);
        });
    }

    static Writer write(Command.PutCursor put, Writer out) {
        return out.text(put.topic().text()).text(put.consumer().text()).number(put.sequence())
                .tag(put.rewind() == Command.Rewind.ALLOWED ? 1 : 0);
    }

    static Command.PutCursor putCursor(Reader in) {
        return new Command.PutCursor(
                Parts.topic(in),
                Parts.consumer(in),
                in.number(),
                in.flag("rewind") ? Command.Rewind.ALLOWED : Command.Rewind.IGNORED);
    }

    static void write(Command.SetCursor set, Writer out) {
        write(set.put(), out)
                .optional(set.holds(), (writer, holds) -> writer.tag(holds ? 1 : 0))
                .optional(set.store(), EventCommandCodec::writeStore)
                .optional(set.revision(), (writer, revision) -> writer.number(revision.number()))
                .optional(set.failure(), EventCommandCodec::writeFailure);
    }

    static Command.SetCursor setCursor(Reader in) {
        return new Command.SetCursor(
                putCursor(in),
                in.optional(reader -> reader.flag("holds")),
                in.optional(EventCommandCodec::store),
                in.optional(Parts::position),
                in.optional(EventCommandCodec::failure));
    }

    public static void writeStore(Writer out, CursorView.Store store) {
        out.tag(store == CursorView.Store.DATABASE ? 1 : 0);
    }

    public static CursorView.Store store(Reader in) {
        return in.flag("a cursor's store") ? CursorView.Store.DATABASE : CursorView.Store.CLUSTER;
    }

    public static void writeFailure(Writer out, CursorView.Failure failure) {
        out.number(failure.sequence()).number(failure.attempts()).text(failure.message());
    }

    public static CursorView.Failure failure(Reader in) {
        return new CursorView.Failure(in.number(), in.count(), in.text());
    }
}
