package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Traffic;
import dev.synod.bench.load.Work;
import dev.synod.bench.servers.Servers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.util.function.ThrowingFunction;
import tools.jackson.databind.JsonNode;

/**
 * Locks, writes and linearizable reads in etcd and ZooKeeper. ZooKeeper takes part twice, with a session for each
 * thread and with one for all: which is faster depends on the work.
 */
public final class PeerCalls {

    private static final byte[] VALUE = new byte[256];

    private final Servers servers;
    private final SingletonSupplier<List<CuratorFramework>> sessions = Servers.once(this::connect);

    public PeerCalls(Servers servers) {
        this.servers = servers;
    }

    /** Each thread has one lock: Curator makes a parent node for each name, which ZooKeeper removes when idle. */
    public List<Contender> zooKeeperLocks() {
        return zooKeeper("lock", ThrowingFunction.of(session -> Counters.under((thread, key) -> {
            var lock = new InterProcessMutex(session.apply(thread), "/locks/" + (key == 0 ? "hot" : thread));
            lock.acquire();
            return lock::release;
        })));
    }

    /** Its lock service takes all calls of one lease for one holder, so each thread has its own. */
    public Contender etcdLocks() {
        return new Contender("etcd", "lock", () -> {
            var leases = new ArrayList<String>();
            for (int thread = 0; thread < Traffic.MOST.threads(); thread++) {
                leases.add(etcd(thread, "lease/grant", Map.of("TTL", 86_400)).required("ID").asString());
            }
            return Counters.under((thread, key) -> {
                var held = etcd(thread, "lock/lock", Map.of("name", bytes("lock-" + key), "lease", leases.get(thread)));
                return () -> etcd(thread, "lock/unlock", Map.of("key", held.required("key").asString()));
            });
        });
    }

    public List<Contender> zooKeeperWrites() {
        return zooKeeper("write", ThrowingFunction.of(session -> {
            for (int thread = 0; thread < Traffic.MOST.threads(); thread++) {
                session.apply(thread).create().orSetData().forPath("/value-" + thread, VALUE);
            }
            return Work.of((thread, key) -> session.apply(thread).setData().forPath("/value-" + thread, VALUE));
        }));
    }

    public Contender etcdWrites() {
        return new Contender("etcd", "write", () -> Work.of(
                (thread, key) -> etcd(thread, "kv/put", Map.of("key", bytes("value-" + thread), "value", VALUE))));
    }

    /** ZooKeeper answers the requests of a session in order, so a read behind a sync sees all earlier writes. */
    public List<Contender> zooKeeperReads() {
        return zooKeeper("read", ThrowingFunction.of(session -> {
            session.apply(0).create().orSetData().forPath("/read", VALUE);
            return Work.of((thread, key) -> {
                var keeper = session.apply(thread).getZookeeperClient().getZooKeeper();
                keeper.sync("/read", (_, _, _) -> {}, null);
                keeper.getData("/read", false, null);
            });
        }));
    }

    public Contender etcdReads() {
        return new Contender("etcd", "read", () -> {
            etcd(0, "kv/put", Map.of("key", bytes("read"), "value", VALUE));
            return Work.of((thread, key) -> etcd(thread, "kv/range", Map.of("key", bytes("read"))).required("kvs"));
        });
    }

    private List<Contender> zooKeeper(String variant, Function<IntFunction<CuratorFramework>, Work> work) {
        return List.of(
                new Contender(Contender.ZOOKEEPER, variant + ", a session for each thread",
                        () -> work.apply(sessions.obtain()::get)),
                new Contender(Contender.ZOOKEEPER, variant + ", one session", () -> {
                    var shared = sessions.obtain().getFirst();
                    return work.apply(thread -> shared);
                }));
    }

    private List<CuratorFramework> connect() throws InterruptedException {
        var nodes = servers.zooKeeper();
        var all = new ArrayList<CuratorFramework>();
        for (int thread = 0; thread < Traffic.MOST.threads(); thread++) {
            all.add(CuratorFrameworkFactory.newClient(nodes, new RetryNTimes(20, 50)));
            all.getLast().start();
        }
        servers.site().keep(() -> all.parallelStream().forEach(CuratorFramework::close));
        for (var session : all) {
            session.blockUntilConnected();
        }
        return all;
    }

    private JsonNode etcd(int thread, String path, Map<String, ?> body) throws IOException {
        var nodes = servers.etcd();
        return servers.http().send("POST", nodes.get(thread % nodes.size()), "/v3/" + path, body);
    }

    /** JSON has them in Base64, as etcd expects. */
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
