package dev.synod.bench;

import static dev.synod.bench.load.Traffic.HOT;
import static dev.synod.bench.load.Traffic.MANY;
import static dev.synod.bench.load.Traffic.MOST;
import static dev.synod.bench.load.Traffic.ONE;
import static dev.synod.bench.work.Deployment.CLUSTER;
import static dev.synod.bench.work.Deployment.DATABASE;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Traffic;
import dev.synod.bench.servers.Servers;
import dev.synod.bench.work.Applications;
import dev.synod.bench.work.ClientCalls;
import dev.synod.bench.work.EventTransactions;
import dev.synod.bench.work.LockedTransactions;
import dev.synod.bench.work.PeerCalls;
import dev.synod.bench.work.RestCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rows of each comparison. Nothing starts until a row is measured. */
final class Comparisons {

    private static final int BYTES = 256;

    private final LockedTransactions locks;
    private final EventTransactions events;
    private final ClientCalls client;
    private final RestCalls rest;
    private final PeerCalls peers;
    private final List<Row> features;

    Comparisons(Servers servers) {
        var applications = new Applications(servers);
        locks = new LockedTransactions(applications);
        events = new EventTransactions(applications);
        client = new ClientCalls(applications, CLUSTER);
        rest = new RestCalls(servers, CLUSTER);
        peers = new PeerCalls(servers);
        features = Features.rows(servers, applications);
    }

    List<Row> application() {
        var synod = locks.synod(CLUSTER);
        return List.of(
                Row.of("jdbc", MANY, synod, locks.shedLock(), locks.lockRegistry()),
                Row.of("redisson", MANY, synod, locks.redisson()),
                Row.of("fenced", MANY, locks.fenced(CLUSTER), locks.shedLock()),
                Row.of("single", ONE, synod, locks.shedLock()),
                Row.of("hot", HOT, synod, locks.lockRegistry()),
                Row.of("hot-fenced", HOT, locks.fenced(CLUSTER), locks.lockRegistry()),
                Row.of("advisory", MANY, synod, locks.advisoryLock()),
                Row.of("unlocked", MANY, synod, locks.noLock()),
                Row.of("zookeeper", MOST, client.locks(), peers.zooKeeperLocks()));
    }

    List<Row> database() {
        var synod = locks.synod(DATABASE);
        return List.of(
                Row.of("jdbc", MANY, synod, locks.shedLock(), locks.lockRegistry()),
                Row.of("fenced", MANY, locks.fenced(DATABASE), locks.shedLock()),
                Row.of("single", ONE, synod, locks.shedLock()),
                Row.of("hot", HOT, synod, locks.lockRegistry()),
                Row.of("hot-fenced", HOT, locks.fenced(DATABASE), locks.lockRegistry()));
    }

    List<Row> events() {
        var rows = new ArrayList<Row>();
        for (var traffic : List.of(ONE, MANY)) {
            rows.add(Row.of(id("outbox", traffic), traffic, events.synod(CLUSTER, 20), events.plainOutbox(20)));
            for (var cursor : List.of("cluster", "database")) {
                rows.add(Row.of(id("modulith-" + cursor, traffic), traffic,
                        events.synodListener(CLUSTER, 1, cursor), events.modulith(1)));
            }
        }
        return rows;
    }

    List<Row> peers() {
        var rows = new ArrayList<Row>();
        var locking = both(peers.etcdLocks(), peers.zooKeeperLocks());
        var writing = both(peers.etcdWrites(), peers.zooKeeperWrites());
        for (var traffic : List.of(ONE, MANY, MOST)) {
            rows.add(Row.of(id("locks", traffic), traffic, rest.locks(), locking));
        }
        rows.add(Row.of("hot", HOT, rest.locks(), locking));
        for (var traffic : List.of(ONE, MANY, MOST)) {
            rows.add(Row.of(id("writes", traffic), traffic, rest.writes(BYTES), writing));
        }
        rows.add(Row.of("reads", MANY, rest.reads(), both(peers.etcdReads(), peers.zooKeeperReads())));
        return rows;
    }

    List<Row> features() {
        return features;
    }

    /** Must fail: it shows that the check finds lost updates. */
    List<Row> unprotected() {
        return List.of(Row.of("hot", HOT, locks.noLock(), locks.advisoryLock()));
    }

    private static List<Contender> both(Contender etcd, List<Contender> zooKeeper) {
        return Stream.concat(Stream.of(etcd), zooKeeper.stream()).toList();
    }

    private static String id(String work, Traffic traffic) {
        return work + "-" + traffic.threads();
    }
}
