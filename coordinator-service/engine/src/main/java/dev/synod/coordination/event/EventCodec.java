package dev.synod.coordination.event;

import dev.synod.api.clock.CausalStamp;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.RequestCodec;
import dev.synod.coordination.codec.RunCodec;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.TopicName;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Writes and reads the events in a stored state. The numbers follow the rule of {@code CommandCodec}. */
final class EventCodec {

    private static final int JSON = 1;
    private static final int SESSION = 2;
    private static final int HOLD = 3;
    private static final int CANDIDATE = 4;
    private static final int MEMBER = 5;
    private static final int PRESIDENT = 6;
    private static final int FORMER_MEMBER = 7;
    private static final int RUN = 8;
    private static final int ADMIN_REQUEST = 9;
    private static final int DELAY = 10;
    private static final int FORCED = 11;
    private static final int JOB = 12;
    private static final int REQUEST = 13;

    private static final int HELD = 1;
    private static final int WAITING = 2;

    private EventCodec() {}

    /** Writes all but the topic and the sequence, which follow from the event's place. */
    static void write(StampedEvent event, Writer out) {
        out.text(event.stamp().process()).number(event.stamp().lamport().time());
        Parts.writeShared(event.stamp().vector(), out);
        out.text(event.type()).optional(event.key(), Writer::text);
        write(event.content(), out);
        Parts.writeEvents(event.causes(), out.number(event.position().number()));
        out.instant(event.publishedAt());
    }

    static StampedEvent read(TopicName topic, long sequence, Reader in) {
        var stamp = new CausalStamp(in.name(), Parts.lamport(in), Parts.sharedVector(in));
        return new StampedEvent(
                new EventId(stamp.process(), stamp.own()),
                topic,
                sequence,
                in.name(),
                in.optional(Reader::name),
                content(in),
                Parts.position(in),
                List.copyOf(Parts.events(in)),
                stamp,
                in.instant());
    }

    private static void write(EventContent content, Writer out) {
        switch (content) {
            case EventContent.Json(byte[] bytes) -> out.tag(JSON).block(bytes);
            case EventContent.OfSession(var session) -> write(session, out);
            case EventContent.OfHold(var hold) -> write(hold, out);
            case EventContent.OfCandidate(var candidate) -> write(candidate, out);
            case EventContent.OfRun(var run) -> RunCodec.write(run, out.tag(RUN).text(run.job().text()));
            case EventContent.OfRequest(var request) -> RequestCodec.write(request, out.tag(REQUEST));
            case EventContent.OfJob(var job) -> out.tag(JOB).text(job.text());
            case EventContent.OfMember(int id, String address, var votes) ->
                out.tag(MEMBER).number(id).text(address).tag(votes == EventContent.Votes.YES ? 1 : 0);
            case EventContent.OfFormerMember(int id) -> out.tag(FORMER_MEMBER).number(id);
            case EventContent.OfPresident(int node, long round) -> out.tag(PRESIDENT).number(node).number(round);
            case EventContent.OfAdminRequest request -> Parts.write(request, out.tag(ADMIN_REQUEST));
            case EventContent.OfDelay(var lock, var since) -> out.tag(DELAY).text(lock.text()).number(since.number());
            case EventContent.Forced(var by, var reason, var forced) ->
                write(forced, out.tag(FORCED).text(by).optional(reason, Writer::text));
        }
    }

    private static EventContent content(Reader in) {
        int kind = in.tag();
        return kind == FORCED
                ? new EventContent.Forced(in.text(), in.optional(Reader::text), content(in.tag(), in))
                : content(kind, in);
    }

    private static EventContent content(int kind, Reader in) {
        return switch (kind) {
            case JSON -> new EventContent.Json(in.block());
            case SESSION -> new EventContent.OfSession(session(in));
            case HOLD -> new EventContent.OfHold(hold(in));
            case CANDIDATE -> new EventContent.OfCandidate(candidate(in));
            case MEMBER -> new EventContent.OfMember(in.count(), in.text(), votes(in));
            case RUN -> new EventContent.OfRun(RunCodec.read(Parts.job(in), in));
            case REQUEST -> new EventContent.OfRequest(RequestCodec.read(in));
            case JOB -> new EventContent.OfJob(Parts.job(in));
            case FORMER_MEMBER -> new EventContent.OfFormerMember(in.count());
            case PRESIDENT -> new EventContent.OfPresident(in.count(), in.number());
            case ADMIN_REQUEST -> Parts.adminRequest(in);
            case DELAY -> new EventContent.OfDelay(Parts.lock(in), Parts.position(in));
            default -> throw Reader.malformed("no content of an event has the number " + kind);
        };
    }

    private static EventContent.Votes votes(Reader in) {
        int kind = in.tag();
        return switch (kind) {
            case 0 -> EventContent.Votes.NOT_YET;
            case 1 -> EventContent.Votes.YES;
            default -> throw Reader.malformed("a vote must be 0 or 1, not " + kind);
        };
    }

    /** Leaves out the holds and candidacies, whose end has its own events. */
    private static void write(SessionView session, Writer out) {
        Parts.write(session.id(), out.tag(SESSION));
        out.duration(session.ttl()).texts(session.metadata()).instant(session.openedAt());
    }

    private static SessionView session(Reader in) {
        return new SessionView(
                Parts.session(in),
                in.duration(),
                Collections.unmodifiableMap(in.texts()),
                in.instant(),
                List.of(),
                List.of());
    }

    private static void write(HoldView hold, Writer out) {
        out.tag(HOLD).text(hold.lock().text()).text(hold.hold().text());
        Parts.write(hold.session(), out);
        Parts.write(hold.mode(), out);
        switch (hold.state()) {
            case HoldView.State.Held(var token, var position, var at) ->
                out.tag(HELD).number(token.number()).number(position.number()).instant(at);
            case HoldView.State.Waiting(int queuePosition) -> out.tag(WAITING).number(queuePosition);
        }
        Parts.writeShared(hold.context(), out);
    }

    private static HoldView hold(Reader in) {
        return new HoldView(
                Parts.lock(in), Parts.hold(in), Parts.session(in), Parts.mode(in), state(in), Parts.sharedContext(in));
    }

    private static HoldView.State state(Reader in) {
        int kind = in.tag();
        return switch (kind) {
            case HELD -> new HoldView.State.Held(new FencingToken(in.number()), Parts.position(in), in.instant());
            case WAITING -> new HoldView.State.Waiting(in.count());
            default -> throw Reader.malformed("no state of a hold has the number " + kind);
        };
    }

    private static void write(CandidateView candidate, Writer out) {
        out.tag(CANDIDATE).text(candidate.election().text()).text(candidate.candidate().text());
        Parts.write(candidate.session(), out);
        out.text(candidate.value()).integer(candidate.priority());
        out.optional(candidate.term(), (writer, term) -> writer.number(term.number()));
        Parts.writeShared(candidate.context(), out);
    }

    private static CandidateView candidate(Reader in) {
        return new CandidateView(
                Parts.election(in),
                Parts.candidate(in),
                Parts.session(in),
                in.text(),
                in.integer(),
                term(in),
                Parts.sharedContext(in));
    }

    private static Optional<FencingToken> term(Reader in) {
        return in.optional(reader -> new FencingToken(reader.number()));
    }
}
