package dev.synod.coordination.state;

import dev.synod.coordination.TopicView;

/**
 * How many entries of each kind the replicated state has.
 *
 * @param locks locks that are held, waited for, or in a lock delay
 * @param holds holds that have their lock
 * @param waiting holds that wait for their lock
 * @param elections elections with candidates
 * @param jobs jobs with stored runs
 * @param events the stored events of all topics
 * @param eventBytes about how much of the state's memory these events take
 */
public record StateSizes(
        int sessions,
        int locks,
        int holds,
        int waiting,
        int elections,
        int candidates,
        int jobs,
        int topics,
        long events,
        long eventBytes,
        int cursors) {

    /** The parts of the state that have entries. */
    record Tables(
            SessionTable sessions, LockTable locks, ElectionTable elections, RunTable runs, EventPublisher publishing) {

        StateSizes count() {
            int waiting = locks.awaited().holds();
            var topics = publishing.topics().seen();
            return new StateSizes(
                    sessions.count(),
                    locks.count(),
                    locks.holds() - waiting,
                    waiting,
                    elections.count(),
                    elections.candidacies(),
                    runs.count(),
                    topics.size(),
                    topics.values().stream().mapToLong(TopicView::events).sum(),
                    publishing.topics().eventBytes(),
                    publishing.cursors().table().count());
        }
    }
}
