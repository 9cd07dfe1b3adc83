package dev.synod.service.explanation;

import static dev.synod.service.explanation.TimeText.counted;

import dev.synod.api.Explanation;
import dev.synod.api.Explanation.Reason;
import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.api.PartitionGroup.Participant;
import dev.synod.api.PartitionGroupPage.GroupSummary;
import dev.synod.api.PartitionNames;
import dev.synod.api.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains who owns the keys of a group of partitions, which are moving, and why some have no owner. */
public final class PartitionReasons {

    /** So many keys one sentence names. */
    private static final int MOST_NAMED = 20;

    private final PartitionGroup group;
    private final GroupSummary summary;
    private final Viewer viewer;
    private final List<Reason> reasons = new ArrayList<>();

    private PartitionReasons(PartitionGroup group, Viewer viewer) {
        this.group = group;
        summary = GroupSummary.of(group);
        this.viewer = viewer;
    }

    /** The explanation is about the election of the group's members. */
    public static Explanation explain(PartitionFacts.Health facts, JobClock clock, Viewer viewer) {
        var group = facts.group();
        var found = new PartitionReasons(group, viewer);
        found.explainGroup();
        Stream.of(NameProblems.of(facts.refused(), viewer), PartitionProblems.ofFirings(facts, clock, viewer))
                .flatMap(List::stream)
                .map(item -> new Reason(item.code(), item.text(), item.remedy(), Optional.empty()))
                .forEach(found.reasons::add);
        group.instances().forEach(found::explainInstance);
        return new Explanation(
                Subject.Kind.election,
                PartitionNames.ofMembers(group.group()),
                found.answer(),
                List.copyOf(found.reasons));
    }

    private String answer() {
        if (summary.members() == 0) {
            return "No instance takes keys of " + group.group() + ".";
        }
        int unowned = summary.keys() - summary.owned();
        return counted(group.instances().size(), "instance") + (group.instances().size() == 1 ? " owns " : " own ")
                + counted(summary.owned(), "key") + "."
                + (unowned <= 0 ? "" : " Nobody owns " + counted(unowned, "other key") + ".");
    }

    private void explainGroup() {
        if (summary.members() == 0) {
            add(
                    "no-member",
                    "An instance takes keys from the moment it is ready, while it has a session.",
                    "Start an instance of the application. If one runs, look for Synod in its log. With a namespace,"
                            + " the name of the group begins with it.");
        } else if (summary.keys() > summary.owned()) {
            add(
                    "unowned-keys",
                    "Keys are without an owner for a moment after an instance has gone, and until a silent member's"
                            + " session ends. They stay so if each instance has its limit of "
                            + PartitionNames.MOST_KEYS + " keys, in all groups together.",
                    "If this lasts, start more instances, or look for " + group.group() + " in their logs.");
        }
        if (group.instances().stream().flatMap(instance -> instance.offer().stream()).distinct().count() > 1) {
            add(
                    "different-keys",
                    "The instances know different keys, as during a deployment. Each takes only keys that it knows,"
                            + " so the spread may be uneven.",
                    "If this lasts, give all instances the same keys.");
        }
    }

    private void explainInstance(Participant instance) {
        var owned = instance.owned();
        var owns = instance.session() + " owns " + (owned.isEmpty() ? "no key" : named(owned)) + ".";
        var awaited = instance.claims().stream().filter(claim -> claim.queuePosition().isPresent()).toList();
        var awaits = awaited.isEmpty()
                ? ""
                : " It waits for " + named(awaited) + ". An owner hands a key on when its running call has ended.";
        var leaves = instance.offer().isPresent() ? "" : " It is leaving, and keeps only keys whose work still runs.";
        reasons.add(new Reason(
                instance.offer().isPresent() ? "owns" : "leaves",
                owns + leaves + awaits,
                Optional.empty(),
                viewer.about(Subject.Kind.session, instance.session())));
    }

    private static String named(List<KeyClaim> claims) {
        var first = claims.stream().limit(MOST_NAMED).map(KeyClaim::shown).toList();
        return counted(claims.size(), "key") + ": " + String.join(", ", first)
                + (claims.size() > MOST_NAMED ? " and " + (claims.size() - MOST_NAMED) + " more" : "");
    }

    private void add(String code, String text, String remedy) {
        reasons.add(new Reason(code, text, Optional.of(remedy), Optional.empty()));
    }
}
