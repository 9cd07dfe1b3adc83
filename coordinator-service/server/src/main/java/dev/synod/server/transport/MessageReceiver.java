package dev.synod.server.transport;

import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.PeerMessage;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.v1.Wire;
import dev.synod.server.transport.wire.PeerMessages;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes received messages and passes them to the inbox. */
final class MessageReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(MessageReceiver.class);

    private final TransportContext transport;

    MessageReceiver(TransportContext transport) {
        this.transport = transport;
    }

    /** @param messages empty if the bytes were not valid */
    void take(NodeId from, Optional<List<Wire.PeerMessage>> messages) {
        read(from, messages, message -> transport.inbox().received(from, message));
    }

    /** As {@link #take}, for a node that is not a member: drops everything but questions and its report. */
    void takeQuestions(NodeId from, Optional<List<Wire.PeerMessage>> messages, IncomingStream stream) {
        read(from, messages, message -> {
            if (!hasTakenId(from) && isQuestion(from, message) && !declinesAdminRequest(from, message, stream)) {
                var marked = message instanceof PeerMessage.Follow follow ? follow.unverified() : message;
                transport.inbox().received(from, marked);
            }
        });
    }

    /** Whether a member has got the id since the greeting. The sender must not speak for that member. */
    private boolean hasTakenId(NodeId from) {
        boolean isTaken = transport.handshake().isMember(from);
        if (isTaken && transport.once().first(from, "taken")) {
            LOG.warn("node={} peer={} has the id of a member, but is an observer or lacks that member's certificate;"
                    + " its messages are dropped", transport.settings().self(), from);
        }
        return isTaken;
    }

    /** Only members may change the cluster itself. An observer could add its own host, or remove all voters but one. */
    private static boolean declinesAdminRequest(NodeId from, PeerMessage message, IncomingStream stream) {
        var request = message instanceof PeerMessage.Relayed relayed ? relayed.message() : message;
        if (request instanceof PeerMessage.AskAdmin(long life, long number, _)) {
            var what = stream.isOfObserver() ? " is an observer" : " has no certificate of a member";
            var _ = stream.send(new PeerMessage.AdminAnswer(life, number, new AdminDecision.Declined("node " + from
                    + what + ", so it may not change the members, the president or the feature level. Send this"
                    + " request to a voter")));
            return true;
        }
        return false;
    }

    private boolean isQuestion(NodeId from, PeerMessage message) {
        // Under another id than a member's, a report only asks whether the sender's state is right.
        boolean accepted = (PeerMessages.isQuestion(message) || message instanceof PeerMessage.Report)
                && !speaksForAnother(from, message);
        if (!accepted && transport.once().first(from, "claimed")) {
            LOG.warn("node={} peer={} is an observer or no member, so it may only ask; other messages are dropped",
                    transport.settings().self(), from);
        }
        return accepted;
    }

    /** The node checks this only by the sender's id, and may take that for a member's before the transport does. */
    private static boolean speaksForAnother(NodeId from, PeerMessage message) {
        return message instanceof PeerMessage.Relayed relayed && !relayed.from().equals(from);
    }

    private void read(NodeId from, Optional<List<Wire.PeerMessage>> messages, Consumer<PeerMessage> each) {
        if (messages.isEmpty() || messages.get().size() > MessageSender.PARCEL.messages()) {
            dropped(from, "bytes that are not valid messages");
            return;
        }
        for (Wire.PeerMessage message : messages.get()) {
            read(from, message).ifPresent(each);
        }
    }

    private Optional<PeerMessage> read(NodeId from, Wire.PeerMessage message) {
        try {
            return Optional.of(PeerMessages.fromWire(message));
        } catch (IllegalArgumentException e) {
            dropped(from, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void dropped(NodeId from, String reason) {
        if (transport.once().first(from, "dropped")) {
            LOG.warn("node={} peer={} sent a message that this version cannot read; such messages are dropped: {}",
                    transport.settings().self(), from, Handshake.printable(reason));
        }
    }
}
