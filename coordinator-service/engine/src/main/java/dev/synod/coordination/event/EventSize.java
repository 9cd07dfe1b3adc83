package dev.synod.coordination.event;

import static dev.synod.coordination.StateMeter.sizeOfName;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.Counting;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.RunView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.name.EventId;
import dev.synod.coordination.name.SessionId;
import java.util.List;

/**
 * Estimates how many bytes an event takes. The result is the same on every node.
 *
 * <p>An event counts also what it shares with an entry or another event: it can outlive them, and a node that reads a
 * snapshot gets a copy for each. The name of its lock, election or job is counted as its key. The meter counts the
 * names in its vectors.
 */
public final class EventSize {

    /** No event takes less. */
    static final int FRAME = 330;

    private static final int VIEW = 220;
    private static final int COMPONENT = 16;
    private static final int CAUSE = 90;
    private static final int ARRAY = 40;

    private EventSize() {}

    /** Returns how many bytes an answer keeps with these events, once their topic has deleted them. */
    public static long ofAll(Iterable<StampedEvent> events) {
        long bytes = 0;
        for (var event : events) {
            bytes += of(event);
        }
        return bytes;
    }

    static long of(StampedEvent event) {
        return FRAME
                + Counting.sizeOf(event.type())
                + Counting.sizeOf(event.key())
                + (long) COMPONENT * event.stamp().vector().size()
                + ofCauses(event.causes())
                + of(event.content());
    }

    /** Returns the size of the events that drafts become if their publisher knows so many processes. */
    static long of(List<EventDraft> drafts, int components) {
        long bytes = 0;
        for (EventDraft draft : drafts) {
            bytes += FRAME
                    + Counting.sizeOf(draft.type())
                    + Counting.sizeOf(draft.key())
                    + (long) COMPONENT * components
                    + ofCauses(draft.causes())
                    + of(draft.data());
        }
        return bytes;
    }

    /** Returns the causal context in an event's content; the empty one if there is none. */
    static CausalContext context(EventContent content) {
        return switch (content) {
            case EventContent.OfHold(var hold) -> hold.context();
            case EventContent.OfCandidate(var candidate) -> candidate.context();
            case EventContent.Forced forced -> context(forced.content());
            case EventContent other -> CausalContext.EMPTY;
        };
    }

    private static long ofCauses(List<EventId> causes) {
        long bytes = 0;
        for (EventId cause : causes) {
            bytes += CAUSE + cause.process().length();
        }
        return bytes;
    }

    private static long of(EventContent content) {
        return switch (content) {
            case EventContent.Json(byte[] bytes) -> ARRAY + bytes.length;
            case EventContent.OfSession(var session) -> VIEW + of(session.id()) + Counting.sizeOf(session.metadata());
            case EventContent.OfHold(var hold) -> VIEW + of(hold);
            case EventContent.OfCandidate(var candidate) -> VIEW + of(candidate);
            case EventContent.OfRun(var run) -> VIEW + of(run);
            case EventContent.OfRequest(var request) -> 2 * VIEW + request.sizeOfTexts();
            case EventContent.OfJob job -> VIEW;
            case EventContent.OfMember(int id, String address, var votes) -> VIEW + Counting.sizeOf(address);
            case EventContent.OfFormerMember member -> VIEW;
            case EventContent.OfPresident president -> VIEW;
            case EventContent.OfAdminRequest request -> VIEW + Counting.sizeOf(request.address());
            case EventContent.OfDelay delay -> VIEW;
            case EventContent.Forced(var by, var reason, var forced) ->
                VIEW + Counting.sizeOf(by) + Counting.sizeOf(reason) + of(forced);
        };
    }

    private static long of(HoldView hold) {
        return of(hold.context()) + sizeOfName(hold.hold().text()) + of(hold.session());
    }

    private static long of(CandidateView candidate) {
        long names = sizeOfName(candidate.candidate().text()) + of(candidate.session());
        return of(candidate.context()) + names + Counting.sizeOf(candidate.value());
    }

    private static long of(RunView run) {
        long detail = run.state() instanceof RunView.State.Finished finished ? Counting.sizeOf(finished.detail()) : 0;
        return detail + Counting.sizeOf(run.runner()) + of(run.session());
    }

    private static long of(CausalContext context) {
        return context.isEmpty() ? 0 : StateMeter.sizeOf(context);
    }

    private static long of(SessionId session) {
        return sizeOfName(session.process().text());
    }
}
