package dev.synod.service.explanation;

import dev.synod.api.Explanation;
import dev.synod.api.Explanation.Reason;
import dev.synod.api.Subject;
import dev.synod.node.port.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains why the answering node itself is the reason: it has no quorum, or is behind. */
public final class InstanceReasons {

    private InstanceReasons() {}

    /** Puts the node's own reason before the others, if it has one. */
    public static Explanation add(NodeStatus node, Explanation explained) {
        if (node.ready()) {
            return explained;
        }
        var reasons = new ArrayList<Reason>(List.of(reason(node)));
        reasons.addAll(explained.reasons());
        var before = hasPresident(node)
                ? "This instance is behind, so this may be old: "
                : "This instance hears no president, so this may be old: ";
        return new Explanation(explained.kind(), explained.name(), before + explained.answer(), reasons);
    }

    private static Reason reason(NodeStatus node) {
        var about = Optional.of(new Subject(Subject.Kind.node, node.self().toString()));
        return hasPresident(node)
                ? new Reason(
                        "instance-behind",
                        "Node " + node.self() + " has applied slot " + node.appliedThrough()
                                + ", and the president has announced " + node.announced() + "."
                                + node.membership().obstacle().map(why -> " It answers no requests: " + why).orElse(""),
                        Optional.of("Ask another instance, or wait until this one has caught up."),
                        about)
                : new Reason(
                        "no-quorum",
                        "Node " + node.self() + " hears no president. Without a majority of the voters, nobody gets a"
                                + " lock, no leader changes, and no job begins.",
                        Optional.of("Ask another instance, or find and start the missing nodes: synod status"),
                        about);
    }

    /** A president that has lost the majority still counts itself for a moment. */
    static boolean hasPresident(NodeStatus node) {
        return node.president().filter(president -> !president.equals(node.self())).isPresent();
    }
}
