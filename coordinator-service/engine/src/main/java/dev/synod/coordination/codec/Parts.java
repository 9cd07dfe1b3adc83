package dev.synod.coordination.codec;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.LamportClock;
import dev.synod.api.clock.VectorClock;
import dev.synod.api.clock.VectorClockBuilder;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes and reads the common parts of commands and states. The numbers follow the rule of {@link CommandCodec}. */
public final class Parts {

    private static final int EXCLUSIVE = 1;
    private static final int SHARED = 2;
    private static final int PERMIT = 3;

    private static final int NO_WAITING = 1;
    private static final int AT_MOST = 2;
    private static final int IN_QUEUE = 3;

    private static final int SUCCEEDED = 1;
    private static final int FAILED = 2;
    private static final int SKIPPED = 3;

    private static final int ADD = 1;
    private static final int REMOVE = 2;
    private static final int PRESIDE = 3;
    private static final int UPGRADE = 4;

    private Parts() {}

    public static void write(LockMode mode, Writer out) {
        switch (mode) {
            case LockMode.Exclusive() -> out.tag(EXCLUSIVE);
            case LockMode.Shared() -> out.tag(SHARED);
            case LockMode.Permit(int permits) -> out.tag(PERMIT).number(permits);
        }
    }

    public static LockMode mode(Reader in) {
        int kind = in.tag();
        return switch (kind) {
            case EXCLUSIVE -> LockMode.EXCLUSIVE;
            case SHARED -> LockMode.SHARED;
            case PERMIT -> new LockMode.Permit(in.count());
            default -> throw new IllegalArgumentException("no mode has the number " + kind);
        };
    }

    public static void write(Waiting waiting, Writer out) {
        switch (waiting) {
            case Waiting.No() -> out.tag(NO_WAITING);
            case Waiting.AtMost(var limit) -> out.tag(AT_MOST).duration(limit);
            case Waiting.InQueue() -> out.tag(IN_QUEUE);
        }
    }

    public static Waiting waiting(Reader in) {
        int kind = in.tag();
        return switch (kind) {
            case NO_WAITING -> new Waiting.No();
            case AT_MOST -> new Waiting.AtMost(in.duration());
            case IN_QUEUE -> new Waiting.InQueue();
            default -> throw new IllegalArgumentException("no waiting has the number " + kind);
        };
    }

    public static void write(SessionId session, Writer out) {
        out.text(session.process().text()).number(session.opened().number());
    }

    public static SessionId session(Reader in) {
        return new SessionId(new ProcessName(in.name()), position(in));
    }

    public static Position position(Reader in) {
        return new Position(in.number());
    }

    public static AttemptId attempt(Reader in) {
        return new AttemptId(in.bits());
    }

    public static LockName lock(Reader in) {
        return new LockName(in.name());
    }

    public static HoldName hold(Reader in) {
        return new HoldName(in.name());
    }

    public static ElectionName election(Reader in) {
        return new ElectionName(in.name());
    }

    public static CandidateName candidate(Reader in) {
        return new CandidateName(in.name());
    }

    public static JobName job(Reader in) {
        return new JobName(in.name());
    }

    /** Writes several locks, sorted by name. */
    public static void write(List<MultiHoldView.Share> shares, Writer out) {
        out.number(shares.size());
        shares.forEach(share -> write(share.mode(), out.text(share.lock().text())));
    }

    public static List<MultiHoldView.Share> shares(Reader in) {
        int count = in.count();
        var shares = new ArrayList<MultiHoldView.Share>();
        for (int i = 0; i < count; i++) {
            var share = new MultiHoldView.Share(lock(in), mode(in));
            if (i > 0 && shares.getLast().lock().compareTo(share.lock()) >= 0) {
                throw Reader.malformed("locks that are not in order");
            }
            shares.add(share);
        }
        return List.copyOf(shares);
    }

    public static void write(RunView.Verdict verdict, Writer out) {
        switch (verdict) {
            case SUCCEEDED -> out.tag(SUCCEEDED);
            case FAILED -> out.tag(FAILED);
            case SKIPPED -> out.tag(SKIPPED);
        }
    }

    public static RunView.Verdict verdict(Reader in) {
        int kind = in.tag();
        return switch (kind) {
            case SUCCEEDED -> RunView.Verdict.SUCCEEDED;
            case FAILED -> RunView.Verdict.FAILED;
            case SKIPPED -> RunView.Verdict.SKIPPED;
            default -> throw new IllegalArgumentException("no verdict has the number " + kind);
        };
    }

    public static void write(EventContent.OfAdminRequest request, Writer out) {
        switch (request.wish()) {
            case ADD -> out.tag(ADD);
            case REMOVE -> out.tag(REMOVE);
            case PRESIDE -> out.tag(PRESIDE);
            case UPGRADE -> out.tag(UPGRADE);
        }
        out.number(request.node()).optional(request.address(), Writer::text);
    }

    public static EventContent.OfAdminRequest adminRequest(Reader in) {
        int kind = in.tag();
        EventContent.Wish wish = switch (kind) {
            case ADD -> EventContent.Wish.ADD;
            case REMOVE -> EventContent.Wish.REMOVE;
            case PRESIDE -> EventContent.Wish.PRESIDE;
            case UPGRADE -> EventContent.Wish.UPGRADE;
            default -> throw Reader.malformed("no wish has the number " + kind);
        };
        return new EventContent.OfAdminRequest(wish, in.count(), in.optional(Reader::text));
    }

    public static TopicName topic(Reader in) {
        return new TopicName(in.name());
    }

    public static ConsumerName consumer(Reader in) {
        return new ConsumerName(in.name());
    }

    public static void write(EventId event, Writer out) {
        out.text(event.process()).number(event.number());
    }

    public static EventId event(Reader in) {
        return new EventId(in.name(), in.number());
    }

    public static void writeEvents(List<EventId> events, Writer out) {
        out.number(events.size());
        events.forEach(event -> write(event, out));
    }

    public static List<EventId> events(Reader in) {
        int count = in.count();
        var events = new ArrayList<EventId>();
        for (int i = 0; i < count; i++) {
            events.add(event(in));
        }
        return events;
    }

    public static void write(CausalContext context, Writer out) {
        out.number(context.lamport().time()).number(context.vector().size());
        context.vector().forEach((process, count) -> out.text(process).number(count));
    }

    public static CausalContext context(Reader in) {
        return new CausalContext(lamport(in), vector(in, Reader::name));
    }

    /** Writes a context of a stored state. Many locks and sessions have the same one, which is written once. */
    public static void writeShared(CausalContext context, Writer out) {
        out.shared(
                context, (writer, first) -> writeShared(first.vector(), writer.number(first.lamport().time())));
    }

    public static CausalContext sharedContext(Reader in) {
        return in.shared(CausalContext.class, reader -> new CausalContext(lamport(reader), sharedVector(reader)));
    }

    public static LamportClock lamport(Reader in) {
        return new LamportClock(in.number());
    }

    /** Writes the number of components, then each process and its count, sorted by process. */
    public static void writeShared(VectorClock vector, Writer out) {
        out.number(vector.size());
        vector.forEach((process, count) -> out.shared(process, Writer::text).number(count));
    }

    public static VectorClock sharedVector(Reader in) {
        return vector(in, reader -> reader.shared(String.class, Reader::name));
    }

    private static VectorClock vector(Reader in, Function<Reader, String> process) {
        int count = in.count();
        var components = new VectorClockBuilder();
        String last = "";
        for (int i = 0; i < count; i++) {
            String next = process.apply(in);
            if (last.compareTo(next) >= 0) {
                throw Reader.malformed("components that are not in order");
            }
            components.add(next, in.number());
            last = next;
        }
        return components.clock();
    }
}
