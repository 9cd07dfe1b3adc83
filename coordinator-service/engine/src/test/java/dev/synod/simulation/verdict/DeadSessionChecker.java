package dev.synod.simulation.verdict;

import dev.synod.coordination.SessionView;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.DecreeReader;
import dev.synod.paxos.Ballot;
import dev.synod.paxos.Decree;
import dev.synod.simulation.history.Operation;
import dev.synod.simulation.history.Operation.Question;
import dev.synod.simulation.law.HandOvers;
import dev.synod.simulation.law.Law;
import dev.synod.simulation.verdict.Chronicle.Replayed;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A session that nobody renews ends within its time to live and {@link #BOUND}, and somewhat later if many others end
 * at the same time. That is counted from its last sign of life, from the last disorderly change of president, or from
 * the last time that no command was chosen for a while. An orderly change without recorded ages is forgiven a few
 * times, because messages get lost. The first 2 s of a presidency are not checked. Law: ENDS_IN_TIME.
 */
final class DeadSessionChecker {

    /** On top of the time to live: for what its president had to do besides, and for the decree that ends it. */
    private static final Duration BOUND = Duration.ofSeconds(4);

    /**
     * And for each session that ended while it was overdue. If many clients die together, their sessions end one after
     * the other. With slow disks and the smallest batches, a president has seven decrees a second for that.
     */
    private static final Duration FOR_EACH_OTHER = Duration.ofMillis(150);

    /** Without a decree for so long, the cluster was not at work. */
    private static final long SILENCE = 1_300_000_000L;

    /**
     * A new president ends no session in its first second, in which clients find it. On top of that, it must learn of
     * its opening, and the end must be chosen.
     */
    private static final long FIRST_OF_A_PRESIDENCY = 2_000_000_000L;

    private static final int FORGIVEN = 3;

    private final double slowest;
    private final HandOvers handOvers;
    private final Map<SessionId, Long> lastAsked = new HashMap<>();
    private final Map<SessionId, Open> open = new HashMap<>();
    private long lastChosen;
    private long lastOpening;
    private boolean agesRecorded;

    private static final class Open {
        private final Duration ttl;
        private long since;
        private int forgiven;
        private int endedBefore;

        Open(Duration ttl, long since) {
            this.ttl = ttl;
            this.since = since;
        }
    }

    /**
     * A checker.
     *
     * @param slowest the lowest rate of any node's clock
     */
    DeadSessionChecker(double slowest, HandOvers handOvers, Iterable<Operation> operations) {
        this.slowest = slowest;
        this.handOvers = handOvers;
        for (Operation operation : operations) {
            if (operation.question() instanceof Question.Renews(SessionId session)) {
                lastAsked.merge(session, operation.askedAt(), Math::max);
            }
        }
    }

    void note(Replayed replayed) {
        long instant = replayed.entry().instant();
        noteChange(replayed.entry().decree(), instant);
        lastChosen = instant;
        Set<SessionId> seen = new HashSet<>();
        for (SessionView session : replayed.state().sessions("", "", 1000)) {
            seen.add(session.id());
            open.computeIfAbsent(session.id(), unknown -> begin(session, instant));
        }
        int before = open.size();
        open.keySet().retainAll(seen);
        int ended = before - open.size();
        open.values().stream()
                .filter(alive -> instant - alive.since > alive.ttl.toNanos())
                .forEach(alive -> alive.endedBefore += ended);
        if (instant - lastOpening > FIRST_OF_A_PRESIDENCY) {
            open.forEach((session, alive) -> check(session, alive, instant));
        }
    }

    /** Everybody's time begins again where nobody recorded how much was used, or nothing was chosen. */
    private void noteChange(Decree decree, long instant) {
        boolean isOpening = decree instanceof Decree.Opened;
        lastOpening = isOpening ? instant : lastOpening;
        boolean inOrder = decree instanceof Decree.Opened(Ballot ballot) && handOvers.wasInOrder(ballot);
        if (instant - lastChosen > SILENCE || (isOpening && !inOrder)) {
            open.values().forEach(alive -> alive.since = Math.max(alive.since, instant));
        } else if (isOpening && !agesRecorded) {
            open.values().stream().filter(alive -> ++alive.forgiven <= FORGIVEN).forEach(alive -> alive.since =
                    Math.max(alive.since, instant));
        }
        boolean records = decree instanceof Decree.Payload payload && DecreeReader.recordsAges(payload);
        agesRecorded = records || (agesRecorded && !isOpening);
    }

    private Open begin(SessionView session, long instant) {
        // A keep-alive that is asked for may be answered by any president until its own time is over.
        long sign = lastAsked.getOrDefault(session.id(), 0L) + session.ttl().toNanos() / 2;
        return new Open(session.ttl(), Math.max(instant, sign));
    }

    private void check(SessionId session, Open alive, long instant) {
        long others = alive.endedBefore * FOR_EACH_OTHER.toNanos();
        long longest = (long) ((alive.ttl.toNanos() + BOUND.toNanos() + others) / slowest);
        Law.ENDS_IN_TIME.check(
                instant - alive.since <= longest,
                () -> session + " with a time to live of " + alive.ttl + " is still open " + (instant - alive.since)
                        / 1_000_000 + " ms after its last sign of life, or the last disorderly change");
    }
}
