package dev.synod.server.ops;

import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import dev.synod.service.explanation.NodeProblems;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs one line for each change of the node's status. */
public final class StatusLogger {

    private static final Logger LOG = LoggerFactory.getLogger(StatusLogger.class);

    /** A warning about memory is repeated only after the percentage was so much below its bound. */
    private static final int HYSTERESIS = 10;

    private final Supplier<NodeStatus> node;
    private Seen seen = new Seen(false, Optional.empty(), false);
    private Optional<String> obstacle = Optional.empty();
    private Optional<Belonging> belonging = Optional.empty();
    private boolean withoutRoom;
    private boolean slow;
    private boolean stalled;
    private boolean different;
    private boolean nearlyFull;
    private boolean littleRoomForEvents;

    /** @param node used by one thread */
    public StatusLogger(Supplier<NodeStatus> node) {
        this.node = node;
    }

    /** Logs what has changed since the last call. */
    public void look() {
        var status = node.get();
        lookAtLoop(status);
        var now = Seen.in(status);
        if (!now.equals(seen)) {
            tell(status, now);
            seen = now;
        }
        lookAtMembers(status);
        lookAtKeeping(status);
        lookAtMemory(status);
        lookAtRoomForEvents(status);
    }

    private void lookAtLoop(NodeStatus status) {
        if (status.storage().stalled() != stalled) {
            stalled = status.storage().stalled();
            if (stalled) {
                var problem = NodeProblems.stalled(status.self());
                LOG.error("node={} stalled. {} {}", status.self(), problem.text(), problem.remedy().orElse(""));
            } else {
                tell(status, "no longer stalled");
            }
        }
    }

    private void lookAtMembers(NodeStatus status) {
        if (!status.membership().obstacle().equals(obstacle)) {
            obstacle = status.membership().obstacle();
            // That a new cluster waits for its members is normal. Later, an operator must do something.
            var level = status.membership().configuration().hasDisks() ? Level.WARN : Level.INFO;
            var what = status.membership().voting() ? "neither presides nor answers" : "does not vote yet";
            obstacle.ifPresent(why -> LOG.atLevel(level).log("node={} {}: {}", status.self(), what, why));
        }
        var now = Belonging.in(status);
        belonging.filter(before -> !before.equals(now)).ifPresent(before -> {
            if (!now.members().equals(before.members())) {
                var joined = new TreeSet<>(now.members());
                joined.removeAll(before.members());
                var left = new TreeSet<>(before.members());
                left.removeAll(now.members());
                tell(status, "configuration changed members=" + now.members()
                        + (joined.isEmpty() ? "" : " joined=" + joined) + (left.isEmpty() ? "" : " left=" + left));
            }
            if (now.voting() != before.voting()) {
                tell(status, now.voting() ? "voting" : "not voting, observing");
            }
        });
        belonging = Optional.of(now);
    }

    private void lookAtKeeping(NodeStatus status) {
        var keeping = status.storage();
        if (keeping.diskFull() != withoutRoom) {
            withoutRoom = keeping.diskFull();
            if (withoutRoom) {
                LOG.error(
                        "node={} disk full: it does not vote, or cannot catch up, until there is room. {}",
                        status.self(), NodeProblems.FREE_SPACE);
            } else {
                tell(status, "disk no longer full");
            }
        }
        if (keeping.stateDiffers() != different) {
            different = keeping.stateDiffers();
            if (different) {
                LOG.error("node={} state differs from that of other voters at the same slot", status.self());
            }
        }
        if (keeping.slow() != slow) {
            slow = keeping.slow();
            if (slow) {
                LOG.warn("node={} slow disk: give this node an SSD of its own, or let another one preside",
                        status.self());
            } else {
                tell(status, "disk no longer slow");
            }
        }
    }

    private void lookAtMemory(NodeStatus status) {
        var memory = status.storage().memory();
        long percent = 100 * memory.used() / memory.limit();
        if (!nearlyFull && percent >= NodeProblems.NEARLY_FULL) {
            nearlyFull = true;
            LOG.warn(
                    "node={} the replicated state takes {} of {} MB. At the limit, requests that add something get 429."
                            + " {}",
                    status.self(),
                    memory.used() >> 20,
                    memory.limit() >> 20,
                    NodeProblems.remedy(memory));
        } else if (percent < NodeProblems.NEARLY_FULL - HYSTERESIS) {
            nearlyFull = false;
        }
    }

    private void lookAtRoomForEvents(NodeStatus status) {
        var memory = status.storage().memory();
        long percent = memory.percentDeniedToEvents();
        if (!littleRoomForEvents && percent >= NodeProblems.NEARLY_FULL_FOR_EVENTS) {
            littleRoomForEvents = true;
            var problem = NodeProblems.littleRoomForEvents(memory);
            LOG.warn(
                    "node={} little room for events. {} {}",
                    status.self(),
                    problem.text(),
                    problem.remedy().orElse(""));
        } else if (percent < NodeProblems.NEARLY_FULL_FOR_EVENTS - HYSTERESIS) {
            littleRoomForEvents = false;
        }
    }

    private static void tell(NodeStatus status, Object news) {
        LOG.info("node={} ballot={} slot={} {}", status.self(), status.ballot(), status.chosenThrough(), news);
    }

    /** The part of the membership whose changes are logged. */
    private record Belonging(Set<NodeId> members, boolean voting) {

        static Belonging in(NodeStatus status) {
            var membership = status.membership();
            return new Belonging(new TreeSet<>(membership.configuration().members().keySet()), membership.voting());
        }
    }

    /** The part of the status whose changes are logged. */
    private record Seen(boolean presiding, Optional<NodeId> president, boolean ready) {

        static Seen in(NodeStatus status) {
            return new Seen(status.role() == NodeStatus.Role.PRESIDING, status.president(), status.ready());
        }

        @Override
        public String toString() {
            if (presiding) {
                return ready ? "presiding" : "presiding, recovering";
            }
            return president.map(id -> (ready ? "following president=" : "catching up with president=") + id)
                    .orElse("without a president");
        }
    }
}
