package dev.synod.server.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.transport.tls.Authority;
import dev.synod.testreport.Await;
import dev.synod.testreport.Ports;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three voters that know each other, and are known to clients, by certificates: all are renewed under load. */
@Timeout(300)
@Order(1) // takes long
@Tag("long")
class CertificatesIT {

    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final Path HOME = ClusterOfProcesses.emptied(Path.of("target", "processes", "certificates"));

    private final Authority before = new Authority("before");
    private final Authority after = new Authority("after");
    private final List<Integer> apis = IntStream.range(0, 3).map(each -> Ports.free()).boxed().toList();
    private final List<MountedSecret> secrets =
            IDS.stream().map(id -> new MountedSecret(HOME.resolve("secret-" + id))).toList();
    private final List<InstanceProcess> nodes = new ArrayList<>();

    @AfterEach
    void end() {
        nodes.forEach(InstanceProcess::close);
    }

    @Test
    void allCertificatesAndTheirAuthorityAreRenewedWithoutAFailedRequest() throws Exception {
        rotate(before, before);
        start();
        try (var load = new Load(apis, 1, tls())) {
            Await.until("some load", BOUND, () -> load.commands() > 100);
            load.longestGapMillis();
            awaitRotated(1, load, () -> rotate(before, before, after));
            awaitRotated(2, load, () -> rotate(after, before, after));
            awaitRotated(3, load, () -> rotate(after, after));
            System.out.printf("all certificates and their authority renewed under load: %d requests, %d failed,"
                            + " longest time without an answer %d ms%n",
                    load.commands(), load.failures().size(), load.longestGapMillis());
            assertThat(load.failures()).isEmpty();
        }
        nodes.forEach(node -> assertThat(node.output()).doesNotContain(" WARN "));
    }

    private void rotate(Authority signs, Authority... trusted) {
        for (int node = 0; node < 3; node++) {
            secrets.get(node).put(signs.certificate(host(node + 1), "localhost"), trusted);
        }
    }

    /** Until all have noticed, and have been asked for long enough after that. */
    private void awaitRotated(int times, Load load, Runnable rotation) {
        rotation.run();
        Await.until("noticed " + times + " times, see " + HOME, BOUND, () -> nodes.stream()
                .allMatch(node -> node.output().split("has new certificates", -1).length > times));
        long now = load.commands();
        Await.until("more load", BOUND, () -> load.commands() > now + 200);
    }

    private void start() {
        var peers = IDS.stream().map(id -> Ports.free()).toList();
        var members = IDS.stream()
                .map(id -> id + "=" + host(id) + ":" + peers.get(id - 1))
                .collect(Collectors.joining(","));
        for (int id : IDS) {
            int operations = Ports.free(); // in the clear: readiness is asked there
            var settings = new ArrayList<>(secrets.get(id - 1).settings());
            settings.addAll(List.of(
                    "--server.port=" + apis.get(id - 1),
                    "--server.ssl.bundle=node",
                    "--management.server.port=" + operations,
                    "--synod.node.id=" + id,
                    "--synod.node.data-dir=" + HOME.resolve("data-" + id),
                    "--synod.cluster.members=" + members,
                    "--synod.peer.address=" + host(id),
                    "--synod.peer.ssl-bundle=node"));
            nodes.add(new InstanceProcess(HOME.resolve("node-" + id + ".log"), operations, settings).start());
        }
        nodes.forEach(node -> node.awaitReady(ClusterOfProcesses.START));
    }

    private SocketFactory tls() throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        var trusted = Authority.credentials(before.certificate("client"), before, after).roots();
        context.init(null, new TrustManager[] {trusted}, null);
        return context.getSocketFactory();
    }

    private static String host(int id) {
        return "127.0.0." + id;
    }
}
