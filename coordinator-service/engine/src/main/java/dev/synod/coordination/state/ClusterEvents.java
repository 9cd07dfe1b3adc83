package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.CandidateView;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.RunView;
import dev.synod.coordination.SessionView;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.TopicName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Publishes events about the cluster's own changes. A decree collects them while it is applied, and they are stamped at
 * its end. The stamp includes what the affected session knows; the session itself learns nothing from the event.
 */
final class ClusterEvents {

    static final TopicName SESSIONS = new TopicName("synod.sessions");
    static final TopicName LOCKS = new TopicName("synod.locks");
    static final TopicName ELECTIONS = new TopicName("synod.elections");
    static final TopicName RUNS = new TopicName("synod.runs");
    static final TopicName MEMBERS = new TopicName("synod.members");

    private ClusterEvents() {}

    /**
     * A change that a decree has made.
     *
     * @param whose the session that the change is about, if there is one
     */
    record Item(TopicName topic, String type, String key, EventContent content, Optional<SessionEntry> whose) {}

    static void session(String type, SessionEntry session, Transition transition) {
        var seen = new SessionView(
                session.id(), session.ttl(), session.metadata(), session.openedAt(), List.of(), List.of());
        var content = transition.forced(new EventContent.OfSession(seen));
        transition.tell(new Item(SESSIONS, type, session.process(), content, Optional.of(session)));
    }

    static void hold(String type, HoldView hold, SessionEntry session, Transition transition) {
        transition.tell(new Item(LOCKS, type, hold.lock().text(), new EventContent.OfHold(hold), Optional.of(session)));
    }

    /** A hold has ended, or has left the queue. */
    static void ended(String type, HoldView hold, SessionEntry session, Transition transition) {
        var content = transition.forced(new EventContent.OfHold(hold));
        transition.tell(new Item(LOCKS, type, hold.lock().text(), content, Optional.of(session)));
    }

    /** An operator broke the lock. The event does not depend on what the holder knew. */
    static void broken(HoldView hold, Transition transition) {
        var content = transition.forced(new EventContent.OfHold(hold));
        transition.tell(new Item(LOCKS, "lock.broken", hold.lock().text(), content, Optional.empty()));
    }

    /** An operator ended a lock delay. */
    static void lifted(LockName lock, Position since, Transition transition) {
        var content = transition.forced(new EventContent.OfDelay(lock, since));
        transition.tell(new Item(LOCKS, "delay.lifted", lock.text(), content, Optional.empty()));
    }

    static void candidate(String type, CandidateView candidate, SessionEntry session, Transition transition) {
        var content = transition.forced(new EventContent.OfCandidate(candidate));
        transition.tell(new Item(ELECTIONS, type, candidate.election().text(), content, Optional.of(session)));
    }

    static void run(String type, RunView run, SessionEntry session, Transition transition) {
        var content = transition.forced(new EventContent.OfRun(run));
        transition.tell(new Item(RUNS, type, run.job().text(), content, Optional.of(session)));
    }

    /** A job was paused or resumed. */
    static void job(String type, EventContent.Forced content, Transition transition) {
        var job = (EventContent.OfJob) content.content();
        transition.tell(new Item(RUNS, type, job.job().text(), content, Optional.empty()));
    }

    /** A run was requested, or its request was cancelled. */
    static void request(String type, EventContent content, JobName job, Transition transition) {
        transition.tell(new Item(RUNS, type, job.text(), content, Optional.empty()));
    }

    static Supplier<Outcome> adminRequest(EventContent.OfAdminRequest request, Transition transition) {
        member("change.asked", request.node(), transition.forced(request), transition);
        return Outcome.Done::new;
    }

    /** See {@link CoordinationState#membersChanged}. */
    static void members(
            Map<Integer, EventContent.Votes> before, List<EventContent.OfMember> now, Transition transition) {
        var gone = new TreeSet<>(before.keySet());
        for (EventContent.OfMember member : now) {
            gone.remove(member.id());
            if (member.votes() != before.get(member.id())) {
                member("member.added", member.id(), member, transition);
            }
        }
        gone.forEach(id -> member("member.removed", id, new EventContent.OfFormerMember(id), transition));
    }

    private static void member(String type, int id, EventContent content, Transition transition) {
        transition.tell(new Item(MEMBERS, type, Integer.toString(id), content, Optional.empty()));
    }

    static void president(EventContent.OfPresident president, Transition transition) {
        member("president.changed", president.node(), president, transition);
    }

    /** Publishes the collected changes, in the order in which they happened. */
    static void publish(Transition transition, TopicTable topics) {
        for (Item item : transition.news()) {
            CausalContext known = item.whose().map(SessionEntry::known).orElse(CausalContext.EMPTY);
            topics.tell(new TopicTable.News(item.topic(), item.type(), item.key(), item.content(), known),
                    transition.moment());
            transition.tell(new StateChange.TopicGrew(item.topic()));
        }
    }
}
