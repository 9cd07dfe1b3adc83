package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.event.TopicsChecker;
import dev.synod.coordination.name.Position;

/** Does the work of {@link StateChecker} for events and clocks. */
record EventStateChecker(SessionTable sessions, LockTable locks, ElectionTable elections, EventPublisher publishing) {

    void check() {
        TopicTable topics = publishing.topics();
        var inspection = new TopicsChecker(topics, sessions::isOpen);
        inspection.check();
        StateChecker.check(
                topics.creators().isWithin(topics.names()),
                "only a topic that exists has a creator",
                topics.names()::toString);
        for (SessionEntry session : sessions.all()) {
            inspection.checkKnown(session.known(), session::toString);
            long own = session.known().vector().of(session.process());
            StateChecker.check(
                    own == inspection.published(session.process()),
                    "a session's clock counts its own events",
                    () -> session + " knows " + session.known());
            StateChecker.check(
                    session.known().lamport().time() >= inspection.newestLamport(session.process()),
                    "a session's clock is not behind its own events",
                    () -> session + " knows " + session.known());
        }
        locks.all().forEach(lock -> lock.contexts().forEach(context -> checkKnown(context, inspection, lock)));
        locks.left().all().forEach((lock, context) -> {
            checkKnown(context, inspection, lock);
            StateChecker.check(
                    locks.find(lock).isEmpty(), "what was left at a lock in use stands there", lock::toString);
        });
        elections.all().forEach(election -> checkKnown(election.left(), inspection, election.name()));
        elections.left().all().forEach((election, context) -> {
            checkKnown(context, inspection, election);
            StateChecker.check(
                    elections.find(election).isEmpty(),
                    "what was left in an election stands there",
                    election::toString);
        });
    }

    private static void checkKnown(CausalContext context, TopicsChecker inspection, Object where) {
        inspection.checkKnown(context, where::toString);
    }

    void checkPast(Position applied) {
        var inspection = new TopicsChecker(publishing.topics(), sessions::isOpen);
        inspection.checkPast(applied);
        sessions.all().forEach(session -> inspection.checkPast(session.known(), applied));
        locks.all().forEach(lock -> lock.contexts().forEach(context -> inspection.checkPast(context, applied)));
        locks.left().all().values().forEach(context -> inspection.checkPast(context, applied));
        elections.all().forEach(election -> inspection.checkPast(election.left(), applied));
        elections.left().all().values().forEach(context -> inspection.checkPast(context, applied));
    }
}
