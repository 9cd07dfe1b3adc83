package dev.synod.server.rest;

import dev.synod.node.Node;
import dev.synod.node.port.Journal;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodePorts;
import dev.synod.node.port.NodeSettings;
import dev.synod.node.port.Transport;
import dev.synod.paxos.Founders;
import dev.synod.paxos.NodeId;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ThreadLocalRandom;
import org.json.JSONException;
import org.skyscreamer.jsonassert.JSONAssert;
import org.skyscreamer.jsonassert.JSONCompareMode;
import tools.jackson.databind.json.JsonMapper;

/** The files that earlier builds wrote. {@code write.py} beside them says how. */
final class EarlierBuilds {

    static final Path OF_RELEASE = Path.of("src/test/resources/golden/0.1.0");
    static final Path OF_LEVEL_12 = OF_RELEASE.resolveSibling("0.2.0");
    static final Path OF_EARLY_BUILD = OF_RELEASE.resolveSibling("d9be332");

    /** The id of the cluster that wrote them. */
    static final String CLUSTER = "golden";

    private EarlierBuilds() {}

    static void unpack(Path zip, Path into) throws IOException {
        try (var packed = FileSystems.newFileSystem(zip);
                var files = Files.walk(packed.getPath("/"))) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var target = into.resolve(file.toString().substring(1));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    static Node node(NodeId self, Collection<NodeId> members, Journal journal, Transport transport) {
        var pace = new NodeSettings.Pace(Duration.ofMillis(20), Duration.ofMillis(200));
        return new Node(
                NodeSettings.founding(self, Founders.addresses(members), pace, NodeSettings.Limits.STANDARD),
                new NodePorts(
                        journal,
                        transport,
                        NodeClock.MACHINE,
                        bound -> ThreadLocalRandom.current().nextLong(bound),
                        Runnable::run));
    }

    /** Asks for each path in the file. An answer may have more fields than the stored one, but no other values. */
    static void assertAnswers(Http http, Path stored) throws JSONException {
        for (var answer : JsonMapper.shared().readTree(stored).properties()) {
            var given = http.get(answer.getKey()).is(200).response().body();
            JSONAssert.assertEquals(answer.getKey(), answer.getValue().toString(), given, JSONCompareMode.STRICT_ORDER);
        }
    }
}
