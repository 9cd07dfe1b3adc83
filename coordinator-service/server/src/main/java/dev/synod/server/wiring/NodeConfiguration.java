package dev.synod.server.wiring;

import dev.synod.coordination.event.TopicTable;
import dev.synod.node.port.NodeSettings;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.server.archive.ArchiveSettings;
import dev.synod.server.journal.jpa.DatabaseSettings;
import dev.synod.server.transport.PeerAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * All settings of a node, complete and checked. No other class reads the settings of the node again.
 *
 * @param members the nodes in {@code synod.cluster.members}; includes this node if the cluster starts with it
 * @param peers where this node listens to its peers; empty if it does not
 * @param mayFoundAlone whether this node founds a cluster of one if it has no data and knows no other node
 * @param window how many events a topic keeps; empty if the settings do not say
 * @param database where the journal is; empty if it is in {@code directory}
 * @param archive where all events are archived; empty if they are not
 */
public record NodeConfiguration(
        String clusterId,
        Role role,
        MemberAddresses members,
        Optional<PeerAddress> peers,
        boolean mayFoundAlone,
        Path directory,
        Optional<DatabaseSettings> database,
        DamagePolicy onDamage,
        Optional<TopicTable.Window> window,
        Optional<ArchiveSettings> archive,
        NodeSettings settings) {

    /** The system property with which tests make this program a later release. Nothing else sets it. */
    private static final String LEVEL = "dev.synod.feature-level";

    private static final Pattern CLUSTER_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,199}");

    /** Whether a node votes. */
    public enum Role {
        /** It votes, or is about to join as a voter. */
        VOTER,
        /** It learns the ledger, and stores nothing on disk. */
        OBSERVER;

        static Role parse(String text) {
            return switch (text) {
                case "voter" -> VOTER;
                case "observer" -> OBSERVER;
                default -> throw new InvalidServerSettingException("synod.node.role is '" + text
                        + "'. Set it to voter or observer, or leave it out for voter");
            };
        }
    }

    public NodeId self() {
        return settings.self();
    }

    /** Whether this node has connections to others. A cluster of one that does not listen has none. */
    public boolean hasPeers() {
        return peers.isPresent() || !isAlone();
    }

    /** Whether the settings name no other node. The cluster may have more members all the same. */
    boolean isAlone() {
        return members.peersOf(self()).isEmpty();
    }

    /**
     * Combines and checks the settings.
     *
     * @param hostName gives the node id if none is set
     * @throws InvalidServerSettingException if no instance can start with them
     */
    public static NodeConfiguration of(SynodServerProperties properties, String hostName) {
        refuseAHastyPace(properties.consensus());
        var clusterId = checkedClusterId(properties.cluster().id());
        var role = Role.parse(properties.node().role());
        var onDamage = DamagePolicy.parse(properties.node().onDamage());
        var database = JournalSettings.database(properties.journal());
        var window = EventRetention.of(properties.events());
        var address = NodeAddress.of(role, properties, hostName);
        if (role == Role.OBSERVER && database.isPresent()) {
            throw new InvalidServerSettingException("synod.node.role is 'observer', which has no journal. Leave out"
                    + " synod.journal.type and synod.journal.url");
        }
        var settings = new NodeSettings(
                address.self(),
                address.members().texts(),
                address.advertised().map(PeerAddress::toString),
                Optional.empty(),
                properties.consensus().heartbeat(),
                properties.consensus().patience(),
                NodeSettings.Limits.forHeap(Runtime.getRuntime().maxMemory()),
                Integer.getInteger(LEVEL, FeatureLevel.NEWEST));
        var directory = properties.node().dataDir().toAbsolutePath().normalize();
        var archive = ArchiveLocation.of(properties.archive(), clusterId, directory);
        refuseAFileOfAnObserver(role, archive);
        return new NodeConfiguration(
                clusterId,
                role,
                address.members(),
                address.listen(),
                Objects.requireNonNullElse(properties.cluster().alone(), address.listen().isEmpty()),
                directory,
                database,
                onDamage,
                window,
                archive,
                settings);
    }

    /** The configuration of a new node that replaces {@code lost}, with the same directory and addresses. */
    NodeConfiguration replacing(NodeId lost, NodeId fresh) {
        var others = members.without(self());
        return new NodeConfiguration(
                clusterId,
                role,
                others,
                peers,
                mayFoundAlone,
                directory,
                database,
                onDamage,
                window,
                archive,
                settings(fresh, others, settings.address(), Optional.of(lost)));
    }

    /** The configuration of an observer with the same directory, to which no other node connects. */
    NodeConfiguration observing() {
        var others = members.without(self());
        return new NodeConfiguration(
                clusterId,
                Role.OBSERVER,
                others,
                Optional.empty(),
                mayFoundAlone,
                directory,
                database,
                onDamage,
                window,
                archive,
                settings(NodeIds.ofObserver(), others, Optional.empty(), Optional.empty()));
    }

    private NodeSettings settings(
            NodeId self, MemberAddresses others, Optional<String> address, Optional<NodeId> replaces) {
        return new NodeSettings(
                self,
                others.texts(),
                address,
                replaces,
                settings.heartbeat(),
                settings.patience(),
                settings.limits(),
                settings.level());
    }

    private static String checkedClusterId(String clusterId) {
        if (!CLUSTER_ID.matcher(clusterId).matches()) {
            throw new InvalidServerSettingException("synod.cluster.id is '" + clusterId
                    + "'. Use letters, digits and . _ : - only, at most 200, and begin with a letter or a digit");
        }
        return clusterId;
    }

    private static void refuseAFileOfAnObserver(Role role, Optional<ArchiveSettings> archive) {
        if (role == Role.OBSERVER && archive.filter(it -> it.kind() == ArchiveSettings.Kind.OWN).isPresent()) {
            throw new InvalidServerSettingException("synod.node.role is 'observer', which stores nothing on disk, but "
                    + ArchiveLocation.URL + " is 'h2', a file on this node. Leave it out, or set it to the PostgreSQL"
                    + " database in which the voters archive events");
        }
    }

    private static void refuseAHastyPace(SynodServerProperties.Consensus pace) {
        if (pace.heartbeat().toMillis() < 1) {
            throw new InvalidServerSettingException("synod.consensus.heartbeat is " + pace.heartbeat().toMillis()
                    + "ms. Set it to 1ms or more, or leave it out for 50ms");
        }
        if (pace.heartbeat().compareTo(pace.patience()) >= 0) {
            throw new InvalidServerSettingException("synod.consensus.heartbeat (" + pace.heartbeat().toMillis()
                    + "ms) must be shorter than synod.consensus.patience (" + pace.patience().toMillis()
                    + "ms). Set the patience to several heartbeats");
        }
    }
}
