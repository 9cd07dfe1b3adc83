package dev.synod.sharedlog;

import dev.synod.coordination.name.SessionId;
import dev.synod.paxos.FeatureLevel;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides when a replica raises the feature level of the log. A replica that lacks the level stops at that row. So the
 * raise waits until each open session was last opened or renewed by a replica that has the level.
 *
 * <p>The mark of a row tells the highest level of its writer. Release 0.2.0 draws no negative marks, and compares marks
 * only for equality.
 */
final class LogUpgrade {

    private static final Logger LOG = System.getLogger(Replica.class.getName());

    /** How many bits of a mark are random. The sign and the level come before them. */
    private static final int RANDOM_BITS = 56;

    private final OptionalInt wanted;
    private final LogState log;

    /** The highest level of the replica that serves a session. A snapshot does not tell it. */
    private final Map<SessionId, Integer> servedWith = new TreeMap<>();

    /** The level for a log without one. If the tables were emptied, release 0.2.0 may still use them. */
    private int ofNewLog = FeatureLevel.NEWEST;

    private boolean hasWarned;

    LogUpgrade(OptionalInt wanted, LogState log) {
        this.wanted = wanted;
        this.log = log;
    }

    /** Returns the mark for a row of this release. */
    static long mark(long random) {
        return Long.MIN_VALUE | (long) FeatureLevel.NEWEST << RANDOM_BITS | (random & ((1L << RANDOM_BITS) - 1));
    }

    /** Notes that the row that is being applied opens or renews a session. */
    void onHeardOf(SessionId session) {
        long mark = log.last().mark();
        servedWith.put(session, mark < 0 ? (int) ((mark & Long.MAX_VALUE) >> RANDOM_BITS) : FeatureLevel.LEVEL_12);
    }

    void onEnded(SessionId session) {
        servedWith.remove(session);
    }

    /** Call this before the state is replaced. */
    void onLoading() {
        servedWith.clear();
        if (log.level() != 0) {
            ofNewLog = log.level();
        }
    }

    private int goal() {
        return wanted.orElse(log.level() == 0 ? ofNewLog : log.level());
    }

    private boolean isWanted() {
        return log.level() < goal();
    }

    /** Returns the entry that raises the level, if that is wanted and would stop no replica with a session. */
    Optional<RowEntry> due() {
        int supported = Math.min(goal(), FeatureLevel.NEWEST);
        return isWanted() && log.sessions().stream().allMatch(open -> servedWith.getOrDefault(open, 0) >= supported)
                ? Optional.of(new RowEntry.RaiseLevel(goal()))
                : Optional.empty();
    }

    /** Returns why the log lacks the newest level, and the remedy; empty if it has that level. */
    Optional<String> obstacle() {
        if (log.level() == 0 || log.level() >= FeatureLevel.NEWEST) {
            return Optional.empty();
        }
        var standing = "The log in the database has feature level " + log.level();
        if (!isWanted()) {
            return Optional.of(standing + ". " + ReplicaSettings.RAISE + ".");
        }
        var earlier = ofEarlierRelease();
        return Optional.of(earlier.isEmpty()
                ? standing + ". It is raised when each session has been renewed, or has ended."
                : standing + ", because release 0.2.0 still serves " + earlier + ". It is raised when their sessions"
                        + " have ended.");
    }

    private String ofEarlierRelease() {
        return log.sessions().stream()
                .filter(open -> servedWith.getOrDefault(open, goal()) < goal())
                .map(open -> open.process().toString())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Says once why the level stays below the newest. */
    void warn() {
        if (!hasWarned && log.level() < FeatureLevel.NEWEST && (!isWanted() || !ofEarlierRelease().isEmpty())) {
            hasWarned = true;
            LOG.log(Level.WARNING, obstacle().orElseThrow());
        }
    }
}
