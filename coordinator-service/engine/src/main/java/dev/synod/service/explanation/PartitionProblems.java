package dev.synod.service.explanation;

import static dev.synod.service.explanation.TimeText.counted;

import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.api.PartitionGroupPage.GroupSummary;
import dev.synod.api.PartitionNames;
import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.api.Timetable;
import dev.synod.coordination.KeyFiringView;
import dev.synod.service.explanation.PartitionFacts.Health;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the problems of one group of partitions: keys without an owner, and firings that keys did not get. */
public final class PartitionProblems {

    /** A move takes less, and so does the step from one firing to its report. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** After so long without an instance, the application is taken to be gone. */
    private static final Duration GONE = Duration.ofDays(7);

    /** So many keys one problem names. */
    private static final int MOST_NAMED = 10;

    private final Health facts;
    private final PartitionGroup group;
    private final GroupSummary summary;
    private final JobClock clock;
    private final Viewer viewer;
    private final Map<String, Optional<Timetable>> timetables = new HashMap<>();
    private final List<Item> found = new ArrayList<>();

    private PartitionProblems(Health facts, JobClock clock, Viewer viewer) {
        this.facts = facts;
        group = facts.group();
        summary = GroupSummary.of(group);
        this.clock = clock;
        this.viewer = viewer;
    }

    /** Returns the problems of the groups that the viewer may read. */
    public static List<Item> of(List<Health> groups, JobClock clock, Viewer viewer) {
        return groups.stream()
                .filter(facts -> viewer.mayRead(Subject.Kind.election, PartitionNames.ofMembers(facts.group().group())))
                .flatMap(facts -> {
                    var problems = new PartitionProblems(facts, clock, viewer);
                    problems.findUnowned();
                    problems.findInFirings();
                    return problems.found.stream();
                })
                .toList();
    }

    /** Returns those that are about firings. */
    static List<Item> ofFirings(Health facts, JobClock clock, Viewer viewer) {
        var problems = new PartitionProblems(facts, clock, viewer);
        problems.findInFirings();
        return problems.found;
    }

    private void findUnowned() {
        int unowned = summary.keys() - summary.owned();
        boolean agree = group.instances().stream().flatMap(one -> one.offer().stream()).distinct().count() == 1;
        boolean isAtRest = agree && facts.changedAt().filter(at -> at.plus(GRACE).isAfter(viewer.now())).isEmpty();
        if (unowned > 0 && (facts.isFull() || isAtRest)) {
            add(
                    "keys-unowned",
                    "Nobody owns " + unowned + " of the " + summary.keys() + " keys of " + group.group()
                            + ", so their work is not done."
                            + (facts.isFull() ? " An instance has its limit of " + PartitionNames.MOST_KEYS
                                    + " keys, in all groups together." : ""),
                    facts.isFull()
                            ? "Start more instances, or use fewer keys."
                            : "Look for " + group.group() + " in the logs of the instances.");
        }
    }

    private void findInFirings() {
        Map<String, Long> tokens = group.instances().stream()
                .flatMap(instance -> instance.owned().stream())
                .collect(Collectors.toMap(KeyClaim::key, claim -> claim.fencingToken().orElseThrow()));
        facts.firings().forEach((method, keys) -> {
            if (summary.members() == 0) {
                findDeserted(method, keys);
            }
            // The others are on their way to a new owner, or their key or their method is gone.
            var owned = keys.stream()
                    .filter(key -> key.token().number() == tokens.getOrDefault(key.key(), 0L))
                    .toList();
            describe(owned, KeyFiringView::failure).ifPresent(which -> add(
                    "keys-failed",
                    method + " has failed for " + which,
                    "Read the log of the key's owner. The next firing calls the method again."));
            describe(owned, KeyFiringView::missed).ifPresent(which -> add(
                    "keys-missed",
                    method + " has missed firings of " + which,
                    "Check whether the next call does their work too. It ends this problem."));
            describe(owned, this::delay).ifPresent(which -> add(
                    "keys-overdue",
                    method + " is overdue for " + which,
                    "Look at the threads of the key's owner. If calls take long, set timeout or concurrency."));
        });
    }

    private void findDeserted(String method, List<KeyFiringView> keys) {
        keys.stream()
                .max(Comparator.comparing(KeyFiringView::firing))
                .flatMap(newest -> newest.isDue() ? late(newest.firing()) : overdue(newest))
                .filter(since -> since.plus(GONE).isAfter(viewer.now()))
                .ifPresent(since -> add(
                        "keys-overdue",
                        method + " is overdue since " + viewer.at(since) + ": no instance takes keys of "
                                + group.group() + ".",
                        "Start an instance of the application. If it is gone for good, this ends after a week."));
    }

    /** The firing after the stored one, if an owner should have reported it by now. */
    private Optional<Instant> overdue(KeyFiringView key) {
        return timetables.computeIfAbsent(key.schedule(), text -> Timetable.read(text, clock.cron()))
                .filter(any -> key.firing().isAfter(Instant.ofEpochSecond(0)))
                .flatMap(timetable -> late(timetable.next(key.firing())));
    }

    private Optional<Instant> late(Instant firing) {
        return Optional.of(firing).filter(viewer.now().minus(GRACE)::isAfter);
    }

    private Optional<String> delay(KeyFiringView key) {
        return overdue(key).map(since -> key.isDue()
                ? "The call for " + viewer.at(key.firing()) + " still runs, or waits for other keys."
                : "No call has begun for " + viewer.at(since) + ".");
    }

    /** Names the keys that have a cause, with the cause of the first; empty if none has one. */
    private Optional<String> describe(List<KeyFiringView> keys, Function<KeyFiringView, Optional<String>> cause) {
        var concerned = keys.stream().filter(key -> cause.apply(key).isPresent()).toList();
        var names = concerned.stream().limit(MOST_NAMED).map(this::shown).collect(Collectors.joining(", "));
        var more = concerned.size() > MOST_NAMED ? " and " + (concerned.size() - MOST_NAMED) + " more." : ".";
        return concerned.stream().findFirst().map(first -> counted(concerned.size(), "key") + " of " + group.group()
                + ": " + names + more
                + cause.apply(first)
                        .filter(text -> !text.isEmpty())
                        .map(text -> " For " + shown(first) + ": " + text)
                        .orElse(""));
    }

    private String shown(KeyFiringView key) {
        return group.instances().stream()
                .flatMap(instance -> instance.claims().stream())
                .filter(claim -> claim.key().equals(key.key()))
                .findFirst()
                .map(KeyClaim::shown)
                .orElse(key.key());
    }

    private void add(String code, String text, String remedy) {
        var members = viewer.about(Subject.Kind.election, PartitionNames.ofMembers(group.group()));
        found.add(new Item(code, Severity.warning, text, Optional.of(remedy), members));
    }
}
