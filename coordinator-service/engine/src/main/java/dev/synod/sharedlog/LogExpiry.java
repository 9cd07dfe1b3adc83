package dev.synod.sharedlog;

import dev.synod.coordination.Command;
import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.request.Expirations;
import dev.synod.sharedlog.LogStore.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures, on one replica's clock, what ends by time. Every replica does so. Time in which it could not read the log
 * does not count, because the others could probably not renew their sessions either.
 *
 * <p>Spec: {@code SharedLog.tla}, action Expire.
 */
final class LogExpiry {

    /** With a longer time between two reads, the replica or the database has paused. */
    private static final long LONGEST_GAP = ReadPace.IDLE * 3 / 2;

    /** No more ends go into one row, so that renewals need not wait long. */
    private static final int MOST_ENDS = 100;

    private final Expirations times = new Expirations();
    private long readAt;
    private Instant rowTime = Instant.ofEpochSecond(0);
    private long rowAppliedAt;

    Expirations times() {
        return times;
    }

    /** Call this before rows are applied that the database has just returned. */
    void onRead(long now) {
        if (times.isCounting() && now - readAt > LONGEST_GAP) {
            times.excludePause(now - readAt);
        }
        readAt = now;
    }

    void onRow(Row row, long now) {
        rowTime = LogState.timeOf(row);
        rowAppliedAt = now;
    }

    /** Begins to measure, unless it does so already. Everything gets its full time, as with a new president. */
    void resume(long now) {
        if (!times.isCounting()) {
            times.start(now);
        }
    }

    /** When {@link #takeEnds} may have something next, but at most {@code atLatest}. */
    long next(long now, long atLatest) {
        return isInformed(now) ? times.next(atLatest) : atLatest;
    }

    private boolean isInformed(long now) {
        return times.isCounting() && now - readAt <= LONGEST_GAP;
    }

    /** Returns the entries that end what is over. They are only valid in a row that has seen no later rows. */
    List<RowEntry> takeEnds(CoordinationState state, long now) {
        var ends = new ArrayList<RowEntry>();
        if (!isInformed(now)) {
            return ends;
        }
        Stream.generate(() -> times.takeEnd(now))
                .takeWhile(Optional::isPresent)
                .limit(MOST_ENDS)
                .map(Optional::orElseThrow)
                .forEach(end -> ends.add(end instanceof Command.ExpireSession(var session)
                        ? new RowEntry.Expiry(session)
                        : RowEntry.OfCommand.of(end)));
        // The database's clock shows at least this. If it was set back, the row of this command corrects the estimate.
        if (state.hasHoldsToExpire(rowTime.plusNanos(now - rowAppliedAt))) {
            ends.add(RowEntry.OfCommand.of(new Command.ExpireHolds()));
        }
        return ends;
    }
}
