package dev.synod.sharedlog;

import dev.synod.coordination.Command;
import dev.synod.coordination.JobHistory;
import dev.synod.coordination.RequestView;
import dev.synod.coordination.ScheduleView;
import dev.synod.coordination.name.Position;
import dev.synod.paxos.FeatureLevel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides how a replica begins the state again. If the database has lost commits, it has also lost the work of their
 * runs, so those are due again. Only an operator knows that it is a restored backup or a copy, whose runs are not.
 */
final class LogRecovery {

    private static final String OF_RETRY = "a retry waited when the database lost commits";

    private final LogState log;

    /** The last position that the replica had applied before the database lost commits. */
    private Position lost = Position.ZERO;

    /** Where the log was when it was restored. Positions follow the database's clock. */
    private Optional<Position> restored;

    LogRecovery(Optional<Instant> restoredAt, LogState log) {
        this.log = log;
        restored = restoredAt.map(time -> new Position(time.toEpochMilli() * 1_000));
    }

    /** Notes that the database has lost the last applied row. */
    void onLoss() {
        lost = later(lost, log.position());
    }

    /** A loss from here on is not the restore that the setting names. */
    void onServing() {
        restored = Optional.empty();
    }

    /** Returns the entries that the log needs before any request is served. */
    List<RowEntry> entries() {
        if (restored.filter(this::hasDueWorkFromBefore).isPresent()) {
            return List.of(new RowEntry.Begin(later(lost, log.reached())));
        } else if (log.hasBegunAfter(lost)) {
            return List.of();
        } else if (log.level() >= FeatureLevel.LEVEL_13 && log.position().isAfter(Position.ZERO)) {
            return List.of(new RowEntry.Resume(lost));
        }
        var requests = jobs().flatMap(job -> job.waiting().stream()).map(LogRecovery::again);
        return Stream.concat(Stream.of(new RowEntry.Begin(lost)), requests).toList();
    }

    /** What instances declare and request after the entry is later, so the setting acts once. */
    private boolean hasDueWorkFromBefore(Position restore) {
        var state = log.state().whole();
        var ofJobs = jobs().flatMap(job -> Stream.concat(
                job.schedule().stream().map(ScheduleView::position),
                job.waiting().stream().map(RequestView::position)));
        var ofKeys = state.groupsWithFirings().stream()
                .flatMap(group -> state.keyFirings(group).values().stream())
                .flatMap(List::stream)
                .map(key -> new Position(key.token().number()));
        return Stream.concat(ofJobs, ofKeys).anyMatch(restore::isAfter);
    }

    private Stream<JobHistory> jobs() {
        var state = log.state().whole();
        return state.jobs("", "", Integer.MAX_VALUE).stream()
                .map(job -> state.history(job.name(), Optional.empty(), 1));
    }

    /** Level 12 drops what waits, so it is requested again. The key makes one request of those of all replicas. */
    private static RowEntry again(RequestView waiting) {
        var key = Optional.of("synod.lost." + waiting.position().number());
        var asked = waiting.asked()
                .map(by -> new RequestView.Asked(by.by(), by.reason(), by.key().or(() -> key), by.force()))
                .orElseGet(() -> new RequestView.Asked("synod", Optional.of(OF_RETRY), key, RequestView.Force.NO));
        return RowEntry.OfCommand.of(new Command.RequestRun(waiting.job(), waiting.firing(), asked));
    }

    private static Position later(Position one, Position other) {
        return one.isAfter(other) ? one : other;
    }
}
