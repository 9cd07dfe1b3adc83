package dev.synod.service.explanation;

import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.Outcome.LocksUnavailable.Occupied;
import dev.synod.coordination.TopicUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds problems in what applications do: long holds, circles of waits, too many topics. */
public final class ApplicationProblems {

    /** A lock that others wait for should not be held for longer. */
    public static final Duration LONGEST_HOLD = Duration.ofMinutes(10);

    /** The percentage of the limit of topics from which it is a problem. A caller's share can end at 90. */
    private static final int MANY_TOPICS = 80;

    private ApplicationProblems() {}

    /** Returns the problems of what the viewer may read. */
    public static List<Item> of(ApplicationFacts facts, Viewer viewer) {
        var found = new ArrayList<Item>();
        var chain = new WaitChain(facts.waits(), viewer);
        chain.circles().forEach(circle -> circle(circle, chain).ifPresent(found::add));
        facts.awaited().stream()
                .filter(lock -> viewer.mayRead(Subject.Kind.lock, lock.lock().text()))
                .forEach(lock -> heldLong(lock, viewer).ifPresent(found::add));
        facts.silent().stream()
                .filter(ends -> viewer.about(ends.session().id()).isPresent())
                .forEach(ends -> found.add(ending(ends, viewer)));
        found.addAll(NameProblems.of(facts.names(), viewer));
        found.addAll(CursorProblems.of(facts.behind(), facts.hasArchive(), viewer));
        facts.letters().forEach((keeper, letters) -> {
            if (viewer.mayRead(Subject.Kind.topic, keeper.topic().text())) {
                found.addAll(letters.problems(keeper, viewer));
            }
        });
        facts.withoutCursor().stream()
                .filter(listener -> viewer.mayRead(Subject.Kind.election, ApplicationFacts.LISTENER + listener))
                .forEach(listener -> found.add(CursorProblems.withoutCursor(listener)));
        if (100L * facts.topics().topics() >= (long) MANY_TOPICS * facts.topics().limit()) {
            found.add(manyTopics(facts.topics()));
        }
        return found;
    }

    private static Item manyTopics(TopicUsage usage) {
        return new Item(
                "many-topics",
                Severity.warning,
                "The cluster has " + usage.topics() + " of at most " + usage.limit() + " topics. Near that limit, new"
                        + " ones replace others that have no cursor, or get 429."
                        + usage.creatorOfMost().map(" Caller %s has created most of them."::formatted).orElse(""),
                Optional.of("Put ids into the keys of events, not into the names of topics. Delete unused topics with"
                        + " DELETE /v1/topics/{topic}."),
                Optional.empty());
    }

    /** Returns nothing if the viewer may read none of the locks. */
    private static Optional<Item> circle(List<WaitChain.Link> circle, WaitChain chain) {
        return circle.stream()
                .map(WaitChain.Link::lock)
                .filter(lock -> chain.viewer().mayRead(Subject.Kind.lock, lock.text()))
                .findFirst()
                .map(lock -> new Item(
                        "circle-of-waits",
                        Severity.error,
                        "Sessions wait for each other, and none can go on: " + chain.describe(circle) + ".",
                        Optional.of("If this lasts, take one of the locks away: " + Remedies.breakLock(lock)),
                        chain.viewer().about(Subject.Kind.lock, lock.text())));
    }

    private static Optional<Item> heldLong(Occupied lock, Viewer viewer) {
        return lock.holders().stream()
                .filter(holder -> holder.state() instanceof HoldView.State.Held held
                        && Duration.between(held.at(), viewer.now()).compareTo(LONGEST_HOLD) > 0)
                .findFirst()
                .map(holder -> new Item(
                        "lock-held-long",
                        Severity.warning,
                        viewer.session(holder.session(), lock.lock()) + " has held lock " + lock.lock() + " for "
                                + viewer.since(((HoldView.State.Held) holder.state()).at()) + ", and "
                                + TimeText.counted(lock.queueLength(), "request")
                                + (lock.queueLength() == 1 ? " waits" : " wait") + " for it.",
                        Optional.of("Find out what it does: synod why lock " + lock.lock() + ". To take the lock from"
                                + " it: " + Remedies.breakLock(lock.lock())),
                        viewer.about(Subject.Kind.lock, lock.lock().text())));
    }

    private static Item ending(ApplicationFacts.EndingSession ends, Viewer viewer) {
        var session = ends.session();
        return new Item(
                "session-ends-soon",
                Severity.warning,
                session.id() + " has sent no keep-alive for " + TimeText.lasted(ends.times().silent())
                        + ". If none comes, it ends in " + TimeText.lasted(ends.times().left()) + ", and loses "
                        + TimeText.counted(session.holds().size(), "lock") + " and "
                        + TimeText.counted(session.candidacies().size(), "place") + " in elections.",
                Optional.of("Check whether its process still runs, and whether it reaches the cluster."),
                viewer.about(session.id()));
    }
}
