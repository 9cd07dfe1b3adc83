package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.MultiHoldView;
import dev.synod.coordination.StateInvariant;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.FencingToken;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.state.LockEntry.LockPlace;
import dev.synod.coordination.state.LockEntry.LockPlace.Holder;
import dev.synod.coordination.state.LockEntry.LockPlace.Waiter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A hold of several locks. It has a part with its name in each lock. Either all parts hold their lock, or all wait. */
final class MultiHoldEntry {

    /** The parts wait without a limit. Only the whole hold has one. */
    private static final Request OF_A_PART = new Request(new AttemptId(0), new Waiting.InQueue());

    private final HoldName name;
    private final SessionEntry session;
    private final List<Part> parts;
    /** Present while the hold waits. */
    private Optional<Request> request = Optional.empty();

    /** @param parts sorted by lock name */
    MultiHoldEntry(HoldName name, SessionEntry session, List<Part> parts) {
        this.name = name;
        this.session = session;
        this.parts = List.copyOf(parts);
    }

    /** One of the locks, and the hold's part in it. */
    record Part(LockEntry lock, HoldEntry entry) {

        HoldKey key() {
            return entry.key();
        }

        LockPlace place() {
            return lock.find(entry.key().hold()).orElseThrow();
        }

        private boolean isNext() {
            return lock.successor().filter(waiter -> waiter.entry().key().equals(key())).isPresent();
        }
    }

    /** The newest request of a waiting hold. */
    record Request(AttemptId attempt, Waiting waiting) {

        private static void write(Writer out, Request request) {
            Parts.write(request.waiting, out.bits(request.attempt.number()));
        }

        private static Request read(Reader in) {
            return new Request(Parts.attempt(in), Parts.waiting(in));
        }
    }

    HoldName name() {
        return name;
    }

    SessionEntry session() {
        return session;
    }

    List<Part> parts() {
        return parts;
    }

    Duration lockDelay() {
        return parts.getFirst().entry().lockDelay();
    }

    boolean ownsSession() {
        return session.isOwnOf(name);
    }

    boolean covers(LockName lock) {
        for (Part part : parts) {
            if (part.key().lock().equals(lock)) {
                return true;
            }
        }
        return false;
    }

    Optional<Request> request() {
        return request;
    }

    boolean waits() {
        return request.isPresent();
    }

    /** Adds the hold at the end of all its queues. */
    void queue(Request asked) {
        request = Optional.of(asked);
        parts.forEach(part ->
                part.lock().queue().add(new Waiter(part.entry(), OF_A_PART.attempt(), OF_A_PART.waiting())));
    }

    /** Replaces the request. The hold keeps its places. */
    void waitFor(Request asked) {
        request = Optional.of(asked);
    }

    /** Returns whether the hold could get all of its locks now without overtaking any other. */
    boolean isNext() {
        for (Part part : parts) {
            if (!part.isNext()) {
                return false;
            }
        }
        return true;
    }

    /** Grants all locks. The caller has checked that all are free for this hold. */
    void grant(Transition transition, LockTable locks) {
        if (waits()) {
            StateInvariant.ALL_OR_NONE.check(isNext(), () -> this + " granted before its turn: " + seen());
            parts.forEach(part -> part.lock().queue().remove(name));
            request = Optional.empty();
        }
        parts.forEach(part -> locks.grant(part.entry(), part.lock(), transition));
    }

    /** Returns the hold's token; empty while it waits. */
    Optional<FencingToken> token() {
        return parts.getFirst().place() instanceof Holder holder
                ? Optional.of(holder.state().token())
                : Optional.empty();
    }

    List<MultiHoldView.Share> shares() {
        return parts.stream()
                .map(part -> new MultiHoldView.Share(part.key().lock(), part.entry().mode()))
                .toList();
    }

    MultiHoldView seen() {
        return new MultiHoldView(name, session.id(), shares(), state(), left());
    }

    private CausalContext left() {
        CausalContext left = CausalContext.EMPTY;
        if (!waits()) {
            for (Part part : parts) {
                left = left.merge(part.lock().seen(name).orElseThrow().context());
            }
        }
        return left;
    }

    private HoldView.State state() {
        int place = 0;
        for (Part part : parts) {
            switch (part.lock().seen(name).orElseThrow().state()) {
                case HoldView.State.Held held -> {
                    return held;
                }
                case HoldView.State.Waiting(int here) -> place = Math.max(place, here);
            }
        }
        return new HoldView.State.Waiting(place);
    }

    void write(Writer out) {
        Parts.write(session.id(), out.text(name.text()));
        out.number(parts.size());
        parts.forEach(part -> out.text(part.key().lock().text()));
        out.optional(request, Request::write);
    }

    /** Reads a hold. Its parts were read before, with their locks. */
    static MultiHoldEntry read(HoldName name, SessionEntry session, List<Part> parts, Reader in) {
        var entry = new MultiHoldEntry(name, session, parts);
        entry.request = in.optional(Request::read);
        return entry;
    }

    @Override
    public String toString() {
        return "hold " + name + " of several locks";
    }
}
