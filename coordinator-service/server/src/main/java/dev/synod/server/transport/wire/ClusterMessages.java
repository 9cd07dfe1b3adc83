package dev.synod.server.transport.wire;

import static dev.synod.server.transport.wire.ConsensusMessages.ballot;
import static dev.synod.server.transport.wire.ConsensusMessages.slot;

import com.google.protobuf.UnsafeByteOperations;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.PeerMessage;
import dev.synod.node.port.StateDigest;
import dev.synod.node.port.SupportedLevels;
import dev.synod.paxos.DiskId;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.Member;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.v1.Wire;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Converts messages about the cluster itself to protobuf and back. */
final class ClusterMessages {

    /** Far more than a cluster has, also while its members change. */
    private static final int MOST_MEMBERS = 100;

    private ClusterMessages() {}

    static Wire.Follow.Builder toWire(PeerMessage.Follow follow) {
        Wire.Follow.Builder wire = Wire.Follow.newBuilder()
                .setFrom(follow.from().number())
                .setLevels(toWire(follow.levels()))
                .setCapacity(follow.capacity());
        follow.disk().ifPresent(disk -> wire.setDisk(disk.number()));
        follow.address().ifPresent(wire::setAddress);
        follow.reachedBy().ifPresent(nodes -> wire.setReachedBy(
                Wire.Nodes.newBuilder().addAllIds(nodes.stream().map(NodeId::number).sorted().toList())));
        return wire;
    }

    static PeerMessage follow(Wire.Follow wire) {
        return new PeerMessage.Follow(
                slot(wire.getFrom()),
                wire.hasAddress() ? Optional.of(address(wire.getAddress())) : Optional.empty(),
                wire.hasDisk() ? Optional.of(new DiskId(wire.getDisk())) : Optional.empty(),
                levels(wire.getLevels()),
                natural(wire.getCapacity()),
                wire.hasReachedBy() ? Optional.of(nodes(wire.getReachedBy())) : Optional.empty(),
                false);
    }

    private static Set<NodeId> nodes(Wire.Nodes wire) {
        if (wire.getIdsCount() > MOST_MEMBERS) {
            throw new IllegalArgumentException("a node that " + wire.getIdsCount() + " members have reached");
        }
        return wire.getIdsList().stream().map(NodeId::new).collect(Collectors.toUnmodifiableSet());
    }

    static Wire.Levels.Builder toWire(SupportedLevels levels) {
        Wire.Levels.Builder wire = Wire.Levels.newBuilder().setOwn(levels.own());
        levels.older().forEach((node, level) ->
                wire.addOlder(Wire.Older.newBuilder().setNode(node.number()).setLevel(level)));
        return wire;
    }

    static SupportedLevels levels(Wire.Levels wire) {
        TreeMap<NodeId, Integer> older = new TreeMap<>();
        wire.getOlderList().forEach(one -> older.put(new NodeId(one.getNode()), level(one.getLevel())));
        return new SupportedLevels(level(wire.getOwn()), older);
    }

    static int level(int number) {
        if (number < FeatureLevel.FIRST) {
            throw new IllegalArgumentException("there is no feature level " + Integer.toUnsignedString(number));
        }
        return number;
    }

    static Wire.Elsewhere.Builder toWire(PeerMessage.Elsewhere elsewhere) {
        Wire.Elsewhere.Builder wire = Wire.Elsewhere.newBuilder();
        elsewhere.sources().forEach((node, address) -> wire.addSources(source(node, address)));
        return wire;
    }

    static PeerMessage elsewhere(Wire.Elsewhere wire) {
        TreeMap<NodeId, String> sources = new TreeMap<>();
        if (wire.getSourcesCount() == 0) {
            throw new IllegalArgumentException("a redirect without a target");
        }
        wire.getSourcesList().forEach(source -> sources.put(new NodeId(source.getNode()), address(source)));
        return new PeerMessage.Elsewhere(sources);
    }

    static Wire.News.Builder toWire(PeerMessage.PresidentNews news) {
        Wire.News.Builder wire = Wire.News.newBuilder()
                .setAnnounced(news.announced().number())
                .setAgeNanos(news.age());
        news.presidency().ifPresent(presidency -> wire.setPresidency(ConsensusMessages.toWire(presidency)));
        return wire;
    }

    static PeerMessage news(Wire.News wire) {
        return new PeerMessage.PresidentNews(
                wire.hasPresidency() ? Optional.of(ballot(wire.getPresidency())) : Optional.empty(),
                slot(wire.getAnnounced()),
                natural(wire.getAgeNanos()));
    }

    static Wire.Report.Builder toWire(PeerMessage.Report report) {
        Wire.Report.Builder wire = Wire.Report.newBuilder()
                .setSyncNanos(report.syncNanos())
                .setLevels(toWire(report.levels()))
                .setCapacity(report.capacity());
        report.difference().ifPresent(digest -> wire.setDifference(toWire(digest)));
        report.state().ifPresent(digest -> wire.setState(toWire(digest)));
        return wire;
    }

    static PeerMessage report(Wire.Report wire) {
        return new PeerMessage.Report(
                natural(wire.getSyncNanos()),
                levels(wire.getLevels()),
                wire.hasState() ? Optional.of(digest(wire.getState())) : Optional.empty(),
                wire.hasDifference() ? Optional.of(digest(wire.getDifference())) : Optional.empty(),
                natural(wire.getCapacity()));
    }

    static Wire.StateDigest toWire(StateDigest digest) {
        return Wire.StateDigest.newBuilder()
                .setSlot(digest.slot().number())
                .setValue(digest.value())
                .build();
    }

    static StateDigest digest(Wire.StateDigest wire) {
        return new StateDigest(slot(wire.getSlot()), wire.getValue());
    }

    static Wire.Part.Builder toWire(PeerMessage.Part part) {
        return Wire.Part.newBuilder()
                .setThrough(part.through().number())
                .setOffset(part.offset())
                .setSize(part.size())
                .setBytes(UnsafeByteOperations.unsafeWrap(part.bytes()));
    }

    static PeerMessage part(Wire.Part wire) {
        return new PeerMessage.Part(
                slot(wire.getThrough()),
                natural(wire.getOffset()),
                natural(wire.getSize()),
                wire.getBytes().toByteArray());
    }

    static PeerMessage askPart(Wire.AskPart wire) {
        return new PeerMessage.AskPart(slot(wire.getThrough()), natural(wire.getOffset()));
    }

    static Wire.Moved.Builder toWire(PeerMessage.AskAdmin moved) {
        Wire.Moved.Builder wire =
                Wire.Moved.newBuilder().setLife(moved.life()).setNumber(moved.number());
        return switch (moved.request()) {
            case AdminRequest.Add(NodeId node, String address) -> wire.setAdd(source(node, address));
            case AdminRequest.Remove(NodeId node) -> wire.setRemove(node.number());
            case AdminRequest.Replace(NodeId node, String address, NodeId replaced) -> wire.setReplace(
                    Wire.Replacement.newBuilder().setBy(source(node, address)).setReplaced(replaced.number()));
            case AdminRequest.Transfer(Optional<NodeId> to) -> {
                Wire.Transfer.Builder transfer = Wire.Transfer.newBuilder();
                to.ifPresent(node -> transfer.setTo(node.number()));
                yield wire.setTransfer(transfer);
            }
            case AdminRequest.Upgrade _ -> wire.setUpgrade(Wire.Upgrade.getDefaultInstance());
        };
    }

    static PeerMessage moved(Wire.Moved wire) {
        return new PeerMessage.AskAdmin(wire.getLife(), wire.getNumber(), adminRequest(wire));
    }

    private static AdminRequest adminRequest(Wire.Moved wire) {
        return switch (wire.getMotionCase()) {
            case ADD -> new AdminRequest.Add(new NodeId(wire.getAdd().getNode()), address(wire.getAdd()));
            case REMOVE -> new AdminRequest.Remove(new NodeId(wire.getRemove()));
            case REPLACE -> new AdminRequest.Replace(
                    new NodeId(wire.getReplace().getBy().getNode()),
                    address(wire.getReplace().getBy()),
                    new NodeId(wire.getReplace().getReplaced()));
            case TRANSFER -> new AdminRequest.Transfer(
                    wire.getTransfer().hasTo()
                            ? Optional.of(new NodeId(wire.getTransfer().getTo()))
                            : Optional.empty());
            case UPGRADE -> new AdminRequest.Upgrade();
            case MOTION_NOT_SET -> throw new IllegalArgumentException("an admin request of an unknown kind");
        };
    }

    static Wire.Ruled.Builder toWire(PeerMessage.AdminAnswer ruled) {
        Wire.Ruled.Builder wire =
                Wire.Ruled.newBuilder().setLife(ruled.life()).setNumber(ruled.number());
        return switch (ruled.decision()) {
            case AdminDecision.Declined(String reason) -> wire.setDeclined(reason);
            case AdminDecision.Accepted(int level, var leftBehind) ->
                wire.setLevel(level).addAllLeftBehind(leftBehind.stream().map(NodeId::number).toList());
        };
    }

    static PeerMessage ruled(Wire.Ruled wire) {
        TreeSet<NodeId> leftBehind = new TreeSet<>();
        wire.getLeftBehindList().forEach(node -> leftBehind.add(new NodeId(node)));
        return new PeerMessage.AdminAnswer(
                wire.getLife(),
                wire.getNumber(),
                wire.hasDeclined()
                        ? new AdminDecision.Declined(wire.getDeclined())
                        : new AdminDecision.Accepted(wire.getLevel(), leftBehind));
    }

    private static Wire.Source.Builder source(NodeId node, String address) {
        return Wire.Source.newBuilder().setNode(node.number()).setAddress(address);
    }

    private static String address(Wire.Source source) {
        return address(source.getAddress());
    }

    /** Limits the length as a configuration does. */
    private static String address(String text) {
        if (text.length() > Member.LONGEST_ADDRESS) {
            throw new IllegalArgumentException("an address of " + text.length() + " characters");
        }
        return text;
    }

    static long natural(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("not a length: " + Long.toUnsignedString(number));
        }
        return ConsensusMessages.bounded(number, "length");
    }
}
