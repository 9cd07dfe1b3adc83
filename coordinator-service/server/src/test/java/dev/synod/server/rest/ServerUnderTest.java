package dev.synod.server.rest;

import dev.synod.node.Node;
import dev.synod.node.NodeLoop;
import dev.synod.node.port.MemoryJournal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import dev.synod.server.transport.PeerAddress;
import dev.synod.service.ClusterSettings;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** The REST door before a node of a cluster of one, which remembers nothing beyond the test. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(RestConfiguration.class)
class ServerUnderTest {

    private static final NodeId SELF = new NodeId(1);

    @Bean(destroyMethod = "close")
    NodeLoop loop(Node node) {
        var loop = new NodeLoop(node, cause -> {});
        loop.start();
        return loop;
    }

    @Bean
    Node node() {
        return node(NodeClock.MACHINE);
    }

    /** A cluster of one. */
    static Node node(NodeClock clock) {
        return node(clock, NodeSettings.Limits.STANDARD);
    }

    static Node node(NodeClock clock, NodeSettings.Limits limits) {
        var settings = NodeSettings.founding(
                SELF,
                Founders.addresses(1),
                new NodeSettings.Pace(Duration.ofMillis(10), Duration.ofMillis(50)),
                limits);
        return new Node(
                settings,
                new NodePorts(
                        MemoryJournal.ofTemporaryCluster(),
                        (to, message) -> {},
                        clock,
                        bound -> ThreadLocalRandom.current().nextLong(bound),
                        Runnable::run));
    }

    @Bean
    ScriptedCoordinator coordinator(NodeLoop loop, Node node) {
        return new ScriptedCoordinator(node);
    }

    @Bean
    ClusterSettings facts() {
        var addresses = new TreeMap<NodeId, String>();
        addresses.put(SELF, "localhost:7172");
        return new ClusterSettings("test", addresses, ClusterSettings.Door.OPEN, PeerAddress::parse, TreeMap::new);
    }

    @Bean
    @Lazy
    Http http(Environment environment) {
        return new Http(environment.getRequiredProperty("local.server.port", Integer.class));
    }
}
