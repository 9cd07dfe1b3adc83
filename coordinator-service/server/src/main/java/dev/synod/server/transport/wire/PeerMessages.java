package dev.synod.server.transport.wire;

import static dev.synod.server.transport.wire.ConsensusMessages.ballot;
import static dev.synod.server.transport.wire.ConsensusMessages.slot;

import com.google.protobuf.UnsafeByteOperations;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.StateDigest;
import dev.synod.paxos.Decree;
import dev.synod.paxos.Message;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.transport.v1.Wire;
import java.util.List;
import java.util.Optional;

/** Converts messages between nodes to protobuf and back. */
public final class PeerMessages {

    private PeerMessages() {}

    public static Wire.PeerMessage toWire(PeerMessage message) {
        Wire.PeerMessage.Builder wire = Wire.PeerMessage.newBuilder();
        return switch (message) {
            case PeerMessage.Consensus(Message consensus) -> ConsensusMessages.toWire(consensus);
            case PeerMessage.Forward forward -> wire.setForward(toWire(forward)).build();
            case PeerMessage.Overloaded(long life, List<Long> numbers) -> wire.setOverloaded(
                            Wire.Overloaded.newBuilder().setLife(life).addAllNumbers(numbers))
                    .build();
            case PeerMessage.AskPosition ask -> wire.setAskPosition(toWire(ask)).build();
            case PeerMessage.ReadFrom from -> wire.setReadFrom(toWire(from)).build();
            case PeerMessage.Follow follow ->
                wire.setFollow(ClusterMessages.toWire(follow)).build();
            case PeerMessage.Elsewhere elsewhere ->
                wire.setElsewhere(ClusterMessages.toWire(elsewhere)).build();
            case PeerMessage.PresidentNews news ->
                wire.setNews(ClusterMessages.toWire(news)).build();
            case PeerMessage.Report report ->
                wire.setReport(ClusterMessages.toWire(report)).build();
            case PeerMessage.StateDiffers(StateDigest majority) ->
                wire.setStateDiffers(ClusterMessages.toWire(majority)).build();
            case PeerMessage.Relayed relayed -> wire.setRelayed(Wire.Relayed.newBuilder()
                            .setFrom(relayed.from().number())
                            .setTo(relayed.to().number())
                            .setMessage(toWire(relayed.message())))
                    .build();
            case PeerMessage.AskPart(Slot through, long offset) -> wire.setAskPart(
                            Wire.AskPart.newBuilder().setThrough(through.number()).setOffset(offset))
                    .build();
            case PeerMessage.Part part ->
                wire.setPart(ClusterMessages.toWire(part)).build();
            case PeerMessage.AskAdmin moved ->
                wire.setMoved(ClusterMessages.toWire(moved)).build();
            case PeerMessage.AdminAnswer ruled ->
                wire.setRuled(ClusterMessages.toWire(ruled)).build();
        };
    }

    /**
     * Converts a received message.
     *
     * @throws IllegalArgumentException if it is invalid, or of a kind that this version does not know
     */
    public static PeerMessage fromWire(Wire.PeerMessage wire) {
        return switch (wire.getKindCase()) {
            case PROBE -> consensus(new Message.Probe(ballot(wire.getProbe().getBallot())));
            case WILLING -> consensus(ConsensusMessages.willing(wire.getWilling()));
            case UNWILLING -> consensus(new Message.Unwilling(
                    ballot(wire.getUnwilling().getBallot()), ballot(wire.getUnwilling().getHeard())));
            case PREPARE -> consensus(new Message.Prepare(
                    ballot(wire.getPrepare().getBallot()), slot(wire.getPrepare().getFrom())));
            case PROMISE -> consensus(ConsensusMessages.promise(wire.getPromise()));
            case REFUSED -> consensus(new Message.Refused(
                    ballot(wire.getRefused().getBallot()), ballot(wire.getRefused().getPromised())));
            case ACCEPT -> consensus(ConsensusMessages.accept(wire.getAccept()));
            case ACCEPTED -> consensus(ConsensusMessages.accepted(wire.getAccepted()));
            case CHOSEN_THROUGH -> consensus(new Message.ChosenThrough(
                    ballot(wire.getChosenThrough().getBallot()),
                    slot(wire.getChosenThrough().getChosenThrough())));
            case HEARTBEAT -> consensus(ConsensusMessages.heartbeat(wire.getHeartbeat()));
            case CONFIRMED -> consensus(ConsensusMessages.confirmed(wire.getConfirmed()));
            case CATCH_UP -> consensus(new Message.CatchUp(slot(wire.getCatchUp().getFrom())));
            case CHOSEN -> consensus(ConsensusMessages.chosen(wire.getChosen()));
            case TAKE_OVER -> consensus(new Message.TakeOver(
                    ballot(wire.getTakeOver().getBallot()), slot(wire.getTakeOver().getChosenThrough())));
            case ASK_FOUNDING -> consensus(FoundingMessages.askFounding(wire.getAskFounding()));
            case EMPTY_DISK -> consensus(FoundingMessages.emptyDisk(wire.getEmptyDisk()));
            case REMEMBERED -> consensus(ConsensusMessages.remembered(wire.getRemembered()));
            case FOUNDED -> consensus(FoundingMessages.founded(wire.getFounded()));
            case FORWARD -> forward(wire.getForward());
            case OVERLOADED -> new PeerMessage.Overloaded(
                    wire.getOverloaded().getLife(), List.copyOf(wire.getOverloaded().getNumbersList()));
            case ASK_POSITION -> askPosition(wire.getAskPosition());
            case READ_FROM -> readFrom(wire.getReadFrom());
            case FOLLOW -> ClusterMessages.follow(wire.getFollow());
            case ELSEWHERE -> ClusterMessages.elsewhere(wire.getElsewhere());
            case NEWS -> ClusterMessages.news(wire.getNews());
            case REPORT -> ClusterMessages.report(wire.getReport());
            case STATE_DIFFERS -> new PeerMessage.StateDiffers(ClusterMessages.digest(wire.getStateDiffers()));
            case RELAYED -> new PeerMessage.Relayed(
                    new NodeId(wire.getRelayed().getFrom()),
                    new NodeId(wire.getRelayed().getTo()),
                    fromWire(wire.getRelayed().getMessage()));
            case ASK_PART -> ClusterMessages.askPart(wire.getAskPart());
            case PART -> ClusterMessages.part(wire.getPart());
            case MOVED -> ClusterMessages.moved(wire.getMoved());
            case RULED -> ClusterMessages.ruled(wire.getRuled());
            case KIND_NOT_SET -> throw new IllegalArgumentException("a message of an unknown kind");
        };
    }

    /**
     * Whether the message only asks for something. From an observer, a node accepts only such messages and its
     * report: it could tell voters a wrong ledger.
     */
    public static boolean isQuestion(PeerMessage message) {
        return switch (message) {
            case PeerMessage.Consensus(Message consensus) -> consensus instanceof Message.CatchUp;
            case PeerMessage.Forward _, PeerMessage.AskPosition _, PeerMessage.Follow _ -> true;
            case PeerMessage.AskPart _, PeerMessage.AskAdmin _ -> true;
            case PeerMessage.Relayed relayed -> isQuestion(relayed.message());
            case PeerMessage.Overloaded _, PeerMessage.ReadFrom _, PeerMessage.Elsewhere _ -> false;
            case PeerMessage.Report _, PeerMessage.StateDiffers _, PeerMessage.PresidentNews _ -> false;
            case PeerMessage.Part _, PeerMessage.AdminAnswer _ -> false;
        };
    }

    private static Wire.Forward.Builder toWire(PeerMessage.Forward forward) {
        Wire.Forward.Builder wire = Wire.Forward.newBuilder()
                .setBallot(ConsensusMessages.toWire(forward.ballot()))
                .setLife(forward.life())
                .setSettledBelow(forward.settledBelow());
        for (PeerMessage.Forwarded command : forward.commands()) {
            wire.addCommands(Wire.Forwarded.newBuilder()
                    .setNumber(command.number())
                    .setPayload(UnsafeByteOperations.unsafeWrap(command.payload().bytes())));
        }
        return wire;
    }

    private static Wire.AskPosition.Builder toWire(PeerMessage.AskPosition ask) {
        Wire.AskPosition.Builder wire = Wire.AskPosition.newBuilder()
                .setLife(ask.life())
                .setNumber(ask.number())
                .addAllRenewals(toWire(ask.renewals()));
        ask.confirmation().ifPresent(said -> wire.setConfirmation(ConsensusMessages.toWire(said)));
        return wire;
    }

    /** An older node that relays the answer drops the postponed sessions. Then it must not answer any question. */
    private static Wire.ReadFrom.Builder toWire(PeerMessage.ReadFrom from) {
        var wire = Wire.ReadFrom.newBuilder().setLife(from.life()).setThrough(from.through().number());
        return from.postponed().isEmpty()
                ? wire.setNumber(from.number())
                : wire.setNumberWithPostponed(from.number()).addAllPostponed(toWire(from.postponed()));
    }

    private static PeerMessage readFrom(Wire.ReadFrom wire) {
        long number = wire.getPostponedCount() == 0 ? wire.getNumber() : wire.getNumberWithPostponed();
        return new PeerMessage.ReadFrom(
                wire.getLife(), number, slot(wire.getThrough()), sessions(wire.getPostponedList()));
    }

    private static List<Wire.Session> toWire(List<SessionId> sessions) {
        return sessions.isEmpty() ? List.of() : sessions.stream().map(PeerMessages::toWire).toList();
    }

    private static Wire.Session toWire(SessionId session) {
        return Wire.Session.newBuilder()
                .setProcess(session.process().text())
                .setOpened(session.opened().number())
                .build();
    }

    private static List<SessionId> sessions(List<Wire.Session> wire) {
        return wire.isEmpty() ? List.of() : wire.stream().map(PeerMessages::session).toList();
    }

    private static SessionId session(Wire.Session wire) {
        return new SessionId(new ProcessName(wire.getProcess()), new Position(wire.getOpened()));
    }

    private static PeerMessage consensus(Message message) {
        return new PeerMessage.Consensus(message);
    }

    private static PeerMessage forward(Wire.Forward forward) {
        List<PeerMessage.Forwarded> commands = forward.getCommandsList().stream()
                .map(command -> new PeerMessage.Forwarded(
                        command.getNumber(), new Decree.Payload(command.getPayload().toByteArray())))
                .toList();
        return new PeerMessage.Forward(
                ballot(forward.getBallot()), forward.getLife(), forward.getSettledBelow(), commands);
    }

    private static PeerMessage askPosition(Wire.AskPosition ask) {
        return new PeerMessage.AskPosition(
                ask.getLife(),
                ask.getNumber(),
                sessions(ask.getRenewalsList()),
                ask.hasConfirmation()
                        ? Optional.of(ConsensusMessages.confirmed(ask.getConfirmation()))
                        : Optional.empty());
    }
}
