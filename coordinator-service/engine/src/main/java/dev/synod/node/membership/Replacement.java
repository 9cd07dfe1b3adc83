package dev.synod.node.membership;

import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeSettings;
import dev.synod.paxos.Configuration;
import dev.synod.paxos.NodeId;
import java.time.Duration;
import java.util.Optional;

/** The request of a new node to vote in place of a lost member. The node repeats it until it is a member. */
final class Replacement {

    /** A president often declines at first: it has just heard the lost member, or makes another change. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(10);

    private final NodeSettings settings;
    private Optional<Long> declinedSince = Optional.empty();
    private Optional<String> obstacle = Optional.empty();

    Replacement(NodeSettings settings) {
        this.settings = settings;
    }

    /** Returns the request to send; empty if this node replaces nobody, or is or was a member. */
    Optional<AdminRequest.Replace> request(Configuration cluster) {
        var address = settings.address().orElse("");
        // The lost member may have been replaced before. A new disk knows only the id in the settings.
        return settings.replaces()
                .filter(lost -> isNew(cluster))
                .map(lost -> cluster.membersAt(address).filter(lost::isOfSeries).findFirst().orElse(lost))
                .map(lost -> new AdminRequest.Replace(settings.self(), address, lost));
    }

    void answered(AdminRequest.Replace request, Answer<AdminDecision> answer, long now) {
        if (!(answer instanceof Answer.Done<?> done && done.value() instanceof AdminDecision.Declined(var reason))) {
            declinedSince = Optional.empty();
            obstacle = Optional.empty();
        } else if (declinedSince.isEmpty()) {
            declinedSince = Optional.of(now);
        } else if (now - declinedSince.get() > USUAL_WAIT.toNanos()) {
            obstacle = Optional.of("it waits for the place of node " + request.replaced() + ", and takes it as soon as"
                    + " it can. If that is a mistake, stop node " + settings.self() + ". The president says: "
                    + reason);
        }
    }

    /** Why this node does not become a member, and the remedy; empty if it is one, or has not waited for long. */
    Optional<String> obstacle(Configuration cluster) {
        return obstacle.filter(why -> isNew(cluster));
    }

    private boolean isNew(Configuration cluster) {
        return !cluster.isMember(settings.self()) && !cluster.removed().contains(settings.self());
    }
}
