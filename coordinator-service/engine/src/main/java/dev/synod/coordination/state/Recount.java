package dev.synod.coordination.state;

import dev.synod.coordination.Counting;
import dev.synod.coordination.Rules;
import dev.synod.coordination.StateMeter;

/**
 * Changes a state to {@link Counting#COMPLETE}, before the first command that has the rules for it. This visits every
 * entry and event, once in the life of a cluster. Later commands of earlier rules do not change it back.
 */
record Recount(
        SessionTable sessions, LockTable locks, ElectionTable elections, RunTable runs, EventPublisher publishing) {

    /** Call this before each command. If the state turns out to be larger than counted, old events make room. */
    void runIfDue() {
        StateMeter meter = sessions.meter();
        if (meter.counting() == Counting.COMPLETE || !meter.rules().includes(Rules.COUNTS_ALL)) {
            return;
        }
        long allowed = Math.max(meter.memory().used(), meter.memory().limitOfEvents());
        meter.count(Counting.COMPLETE);
        runs.recount();
        meter.grow(new MemoryChecker(sessions, locks, elections, runs, publishing).sum() - meter.memory().used());
        publishing.topics().recount(allowed);
    }
}
