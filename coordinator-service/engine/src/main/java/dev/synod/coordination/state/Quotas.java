package dev.synod.coordination.state;

import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.event.EventLimits;

/**
 * The limits of the replicated state. They are part of it, because all nodes of a cluster must have the same.
 *
 * @param formerNames how many names of deleted topics, and as many of deleted jobs, are stored
 */
public record Quotas(
        OfSessions sessions, OfLocks locks, OfElections elections, OfRuns runs, EventLimits events, int formerNames) {

    /** How many names of deleted topics, and as many of deleted jobs, are stored. */
    private static final int FORMER_NAMES = 100_000;

    public static final Quotas STANDARD = of(
            new OfSessions(100_000, 4_000, 1_000),
            new OfLocks(1_000_000, 10_000, 10_000, 10_000, 1_000),
            new OfElections(1_000_000, 10_000, 100_000));

    /** Creates limits that are as in {@link #STANDARD}, except for sessions, locks and elections. */
    public static Quotas of(OfSessions sessions, OfLocks locks, OfElections elections) {
        return new Quotas(sessions, locks, elections, OfRuns.STANDARD, EventLimits.STANDARD, FORMER_NAMES);
    }

    public Quotas with(OfRuns others) {
        return new Quotas(sessions, locks, elections, others, events, formerNames);
    }

    public Quotas with(EventLimits others) {
        return new Quotas(sessions, locks, elections, runs, others, formerNames);
    }

    Quotas withFormerNames(int others) {
        return new Quotas(sessions, locks, elections, runs, events, others);
    }

    /**
     * The limits for sessions.
     *
     * @param open how many may be open at once
     * @param ended how many ended sessions are stored; the oldest are forgotten first. Safety does not depend on it:
     *     session ids are never reused, and a command that names a session that is not open is refused
     * @param owned how many holds one session may have, waiting ones included; and as many candidates, and as many
     *     claimed runs. One decree ends them all
     */
    public record OfSessions(int open, int ended, int owned) {}

    /**
     * The limits for locks.
     *
     * @param holds how many holds all locks may have together, waiting ones included
     * @param waiting how many holds may wait for one lock
     * @param released how many released holds one session stores; the oldest are forgotten first
     * @param holders how many holds may have one lock at the same time; further ones wait
     * @param atOnce how many waiting holds one decree grants, and about how many it breaks. Later decrees do the rest
     */
    public record OfLocks(int holds, int waiting, int released, int holders, int atOnce) {

        public OfLocks {
            if (holders < 1 || atOnce < 1) {
                throw new IllegalArgumentException(
                        "a lock must have at least 1 holder, granted at once, not " + holders + " and " + atOnce);
            }
        }
    }

    /**
     * The limits for elections.
     *
     * @param candidacies how many candidates all elections may have together
     * @param candidates how many candidates one election may have
     * @param idle how many elections without candidates are stored; the oldest are forgotten first
     */
    public record OfElections(int candidacies, int candidates, int idle) {}

    /**
     * The limits for runs of jobs.
     *
     * @param jobs how many jobs are stored. For a new one, {@link JobPlaces} deletes one without a claimed run
     * @param runs how many runs of one job are stored; the oldest firings are forgotten first, but no run in progress
     */
    public record OfRuns(int jobs, int runs) {

        static final OfRuns STANDARD = new OfRuns(1_000, 1_000);

        public OfRuns {
            if (runs < 1) {
                throw new IllegalArgumentException("a job must store at least 1 run, not " + runs);
            }
        }
    }

    void write(Writer out) {
        out.number(sessions.open).number(sessions.ended).number(sessions.owned);
        out.number(locks.holds).number(locks.waiting).number(locks.released);
        out.number(locks.holders).number(locks.atOnce);
        out.number(elections.candidacies).number(elections.candidates).number(elections.idle);
        events.write(out.number(runs.jobs).number(runs.runs));
        out.number(formerNames);
    }

    static Quotas read(Reader in) {
        return new Quotas(
                new OfSessions(in.count(), in.count(), in.count()),
                new OfLocks(in.count(), in.count(), in.count(), in.count(), in.count()),
                new OfElections(in.count(), in.count(), in.count()),
                new OfRuns(in.count(), in.count()),
                EventLimits.read(in),
                in.count());
    }
}
