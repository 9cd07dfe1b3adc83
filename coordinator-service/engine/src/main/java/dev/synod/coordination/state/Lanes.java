package dev.synod.coordination.state;

import dev.synod.coordination.PublishId;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.coordination.state.AnsweredKeys.Answered;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores the last request that has published in each lane of a session. Nothing is forgotten while the session is open,
 * so a repetition is recognised or refused however late it comes.
 */
final class Lanes implements StateSection {

    /** The memory of a session's entry, without its lanes and its name. */
    private static final int SESSION = 150;

    /** The memory of a lane, without the name of its topic. */
    private static final int LANE = 130;

    private final SessionTable sessions;
    private final Map<SessionId, NavigableMap<Integer, Numbered>> lanes = new LinkedHashMap<>();

    Lanes(SessionTable sessions) {
        this.sessions = sessions;
    }

    /** The number of a request, and its result. */
    record Numbered(long number, Answered answered) {}

    Optional<Numbered> last(SessionId session, int lane) {
        return Optional.ofNullable(lanes.get(session)).map(its -> its.get(lane));
    }

    /** Returns how many bytes {@link #remember} adds at most. */
    long growth(SessionId session, int lane, TopicName topic) {
        long before = last(session, lane).map(old -> size(old.answered().topic())).orElse(0L);
        return Math.max(0, size(topic) - before) + (lanes.containsKey(session) ? 0 : size(session));
    }

    void remember(SessionId session, int lane, Numbered request) {
        sessions.meter().grow(lanes.containsKey(session) ? 0 : size(session));
        Numbered old = lanes.computeIfAbsent(session, first -> new TreeMap<>()).put(lane, request);
        sessions.meter().grow(size(request.answered().topic()) - (old == null ? 0 : size(old.answered().topic())));
    }

    void sessionEnded(SessionId session) {
        var its = lanes.remove(session);
        if (its != null) {
            sessions.meter().shrink(size(session, its));
        }
    }

    private static long size(SessionId session, Map<Integer, Numbered> its) {
        return size(session) + its.values().stream().mapToLong(lane -> size(lane.answered().topic())).sum();
    }

    private static long size(SessionId session) {
        return SESSION + StateMeter.sizeOfName(session.process().text());
    }

    private static long size(TopicName topic) {
        return LANE + StateMeter.sizeOfName(topic.text());
    }

    @Override
    public boolean isEmpty() {
        return lanes.isEmpty();
    }

    @Override
    public long bytes() {
        return lanes.entrySet().stream().mapToLong(its -> size(its.getKey(), its.getValue())).sum();
    }

    @Override
    public void write(Writer out) {
        out.number(lanes.size());
        lanes.forEach((session, its) -> {
            Parts.write(session, out);
            out.number(its.size());
            its.forEach((lane, last) -> last.answered().write(out.number(lane).number(last.number())));
        });
    }

    @Override
    public void read(Reader in) {
        for (int left = in.count(); left > 0; left--) {
            SessionId session = Parts.session(in);
            int count = in.count();
            if (count == 0 || lanes.containsKey(session) || sessions.find(session).isEmpty()) {
                throw Reader.malformed("the lanes of " + session + ": none, twice, or without their session");
            }
            int before = -1;
            for (int i = 0; i < count; i++) {
                var id = new PublishId.InLane(in.count(), in.number());
                if (id.lane() <= before) {
                    throw Reader.malformed("the lanes of " + session + " are not in order");
                }
                before = id.lane();
                remember(session, id.lane(), new Numbered(id.number(), Answered.read(in)));
            }
        }
    }
}
