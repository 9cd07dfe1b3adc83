package dev.synod.spring.internal.partition;

import dev.synod.api.KeyFirings.KeyFiring;
import dev.synod.api.KeyFiringsRequest.KeyReport;
import dev.synod.api.PartitionNames;
import dev.synod.client.Partition;
import dev.synod.spring.internal.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** How far one method is for one owned key, and what its owner should report next. One thread at a time uses it. */
final class KeyProgress {

    /** How late a firing is made up that came while the key had no owner. */
    private static final Duration LATEST = Duration.ofHours(1);

    private static final Optional<String> NONE = Optional.empty();

    private final Partition partition;
    private final Schedule schedule;

    /** This instance is responsible for the firings after this time. */
    private Instant ownedSince;

    /** What the cluster has; empty until it has answered. */
    private Optional<KeyFiring> stored = Optional.empty();

    private Instant next = Instant.MAX;

    /** Whether the stored firing is due from this owner's report, and has had no call. */
    private boolean isUntouched;

    KeyProgress(Partition partition, Schedule schedule, Instant ownedSince) {
        this.partition = partition;
        this.schedule = schedule;
        this.ownedSince = ownedSince;
    }

    Partition partition() {
        return partition;
    }

    /** The key as the cluster names it. */
    String name() {
        return PartitionNames.keyOf(partition.name());
    }

    boolean isKnown() {
        return stored.isPresent();
    }

    KeyReport taken() {
        return report(ownedSince, "taken", NONE, NONE);
    }

    /** Notes a call of which the cluster knows nothing, so that it is not made up when the cluster stores the key. */
    void callsUnrecorded(Instant firing) {
        ownedSince = firing;
    }

    /** Whether a firing has come since the stored one. */
    boolean isBehind(Instant now) {
        return !next.isAfter(now);
    }

    /** The report of the newest firing: as due, or as missed if it is too late. */
    KeyReport announcement(Instant newest) {
        var before = stored.orElseThrow();
        var first = before.due() ? before.firing() : next;
        if (newest.plus(LATEST).isBefore(ownedSince)) {
            var which = first.equals(newest) ? "The firing at " : "The firings from " + first + " to ";
            var why = " got no call: for more than an hour, no instance had the key and scheduled the method.";
            return report(newest, "done", Optional.of(which + newest + why), NONE);
        }
        var why = first.isAfter(ownedSince) ? "its owner was busy with an earlier one, or could not reach Synod."
                : before.due() ? "the key lost its owner before that had finished."
                : "no instance had the key and scheduled the method.";
        var missed = "The firings from " + first + " until before " + newest + " have no result: " + why;
        return report(newest, "due", first.isBefore(newest) ? Optional.of(missed) : NONE, NONE);
    }

    /** @param answer empty if the cluster has given the key to another instance */
    void learn(Optional<KeyFiring> answer) {
        stored = answer.or(() -> Optional.of(new KeyFiring(name(), ownedSince, false)));
        next = answer.map(known -> schedule.times().next(known.firing())).orElse(Instant.MAX);
    }

    /** The cluster keeps its earlier firing if this instance's clock is ahead. The next firing tries again. */
    void announced(Instant newest, Optional<KeyFiring> answer) {
        learn(answer.map(known -> known.firing().isBefore(newest) ? new KeyFiring(name(), newest, false) : known));
        isUntouched = true;
    }

    /** The firing that needs a call. */
    Optional<Instant> due() {
        return stored.filter(KeyFiring::due).map(KeyFiring::firing);
    }

    /** Notes that a call for the due firing begins. Returns whether there may have been one before. */
    boolean resumes() {
        boolean isResumed = !isUntouched;
        isUntouched = false;
        return isResumed;
    }

    KeyReport result(Instant firing, boolean staysDue, Optional<String> failure) {
        return report(firing, staysDue ? "due" : "done", NONE, failure);
    }

    private KeyReport report(Instant firing, String stage, Optional<String> missed, Optional<String> failure) {
        return new KeyReport(
                Optional.of(name()),
                Optional.of(partition.fencingToken()),
                Optional.of(firing.toString()),
                Optional.of(stage),
                missed,
                failure);
    }
}
