package dev.synod.demo;

import dev.synod.api.Candidate;
import dev.synod.api.Election;
import dev.synod.api.Hold;
import dev.synod.api.Lock;
import dev.synod.api.Session;
import dev.synod.server.cli.http.HttpReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Demonstrates what a cluster promises: it keeps its data, survives the death of its president, issues growing fencing
 * tokens, and elects leaders.
 *
 * <p>Errors: {@link DemoFailedException} at the first step that fails.
 */
final class ClusterWalk {

    private static final String LOCK = "/v1/locks/ledger";
    private static final String ELECTION = "/v1/elections/invoices";
    /** Longer than a round takes, also with a restart on a slow machine. Each round renews the session. */
    private static final String TTL = "2m";

    private final DemoCluster cluster;
    private final DemoOutput say;
    private final int rounds;

    ClusterWalk(DemoCluster cluster, DemoOutput say, int rounds) {
        this.cluster = cluster;
        this.say = say;
        this.rounds = rounds;
    }

    /** Runs all steps. Returns the median time without a president. */
    Duration run() throws IOException, DemoFailedException {
        say.step("A client process, billing-0, opens a session at node 1 and acquires the lock \"ledger\".");
        var session = openSession(cluster.node(1), "billing-0");
        var token = take(cluster.node(1), "a1", session);
        say.tell("It holds the lock. Its fencing token is " + say.strong(token) + ".");
        say.step("Another client asks node 2 who holds the lock.");
        isHeld(say.get(cluster.node(2), LOCK), token);
        say.tell(session + ", with the token " + say.strong(token) + ": the nodes agree.");
        var gaps = killPresidents(session, token);
        var next = takeAgain(token);
        checkTokens(cluster.node(2), token, next);
        // The README's first request asks for this lock.
        expect(204, say.delete(cluster.node(3), LOCK + "/holds/b1"));
        handOver(session);
        return gaps;
    }

    private String openSession(DemoNode node, String process) throws IOException, DemoFailedException {
        var opened = expect(201, say.post(node, "/v1/sessions", inOrder("process", process, "ttl", TTL)));
        return opened.as(Session.class).id();
    }

    private long take(DemoNode node, String hold, String session) throws IOException, DemoFailedException {
        return held(say.put(node, LOCK + "/holds/" + hold, Map.of("session", session)));
    }

    private Duration killPresidents(String session, long token) throws IOException, DemoFailedException {
        var gaps = new ArrayList<Duration>();
        for (int round = 1; round <= rounds; round++) {
            var president = cluster.president();
            var pid = president.process().pid();
            say.step("The president, node " + president.id() + ", is killed: kill -9 " + pid + ".");
            var gap = SilenceMeasurement.after(president, cluster.survivorsOf(president), "gap-" + round);
            gaps.add(gap);
            var survivor = cluster.survivorsOf(president).getFirst();
            isHeld(say.get(survivor, LOCK), token);
            expect(200, say.post(survivor, "/v1/sessions/" + session + "/keep-alive"));
            say.tell("Both other nodes answer writes again after " + say.strong(gap.toMillis() + " ms")
                    + ", and billing-0 still holds the lock.");
            revive(president);
        }
        return median(gaps);
    }

    private void revive(DemoNode node) throws IOException, DemoFailedException {
        var start = System.nanoTime();
        node.restart();
        node.awaitReady(say);
        say.tell("Node " + node.id() + " starts again, and is ready after " + seconds(System.nanoTime() - start) + ".");
    }

    private long takeAgain(long before) throws IOException, DemoFailedException {
        say.step("billing-0 releases the lock, and another process, billing-1, acquires it at node 3.");
        expect(204, say.delete(cluster.node(1), LOCK + "/holds/a1?fencingToken=" + before));
        var token = take(cluster.node(3), "b1", openSession(cluster.node(3), "billing-1"));
        require(token > before, "the next token must be larger than " + before + ", not " + token);
        say.tell("Its token is larger: " + say.strong(token) + ".");
        return token;
    }

    private void checkTokens(DemoNode node, long stale, long current) throws IOException, DemoFailedException {
        say.step("billing-0 has not noticed, and continues with its old token, " + stale + ".");
        expect(412, say.get(node, LOCK + "/check?fencingToken=" + stale));
        expect(204, say.get(node, LOCK + "/check?fencingToken=" + current));
        say.tell("The check refuses it. So a process that was paused cannot damage your data.");
    }

    private void handOver(String session) throws IOException, DemoFailedException {
        say.step("Two candidates enter the election \"invoices\". Then an operator makes the second one the leader.");
        var first = expect(200, say.put(cluster.node(1), ELECTION + "/candidates/one", candidate(session, 8081)));
        require(first.as(Candidate.class).state() == Candidate.State.leader, "the first candidate must lead");
        var second = expect(200, say.put(cluster.node(2), ELECTION + "/candidates/two", candidate(session, 8082)));
        require(second.as(Candidate.class).state() == Candidate.State.candidate, "the second candidate must wait");
        expect(200, say.post(cluster.node(2), ELECTION + "/transfer", Map.of("to", "two")));
        var after = expect(200, say.get(cluster.node(3), ELECTION)).as(Election.class);
        var leader = after.leader().map(Candidate::candidate).orElse("nobody");
        require(leader.equals("two"), "two must lead, not " + leader);
        long before = first.as(Candidate.class).term().orElse(0L);
        long term = after.term().orElse(0L);
        require(term > before, "the term must be larger than " + before + ", not " + term);
        say.tell("Candidate two leads. Its term has grown from " + before + " to " + say.strong(term) + ".");
    }

    private static Map<String, ?> candidate(String session, int port) {
        return inOrder("session", session, "value", "http://10.0.0.7:" + port);
    }

    private long held(HttpReply reply) throws IOException, DemoFailedException {
        var hold = expect(200, reply).as(Hold.class);
        require(hold.state() == Hold.State.held, "the hold must be held");
        return hold.fencingToken().orElse(0L);
    }

    private void isHeld(HttpReply reply, long token) throws IOException, DemoFailedException {
        long seen = expect(200, reply).as(Lock.class).fencingToken().orElse(0L);
        require(seen == token, "the lock must be held with the token " + token + ", not " + seen);
    }

    private HttpReply expect(int status, HttpReply reply) throws DemoFailedException {
        require(reply.status() == status, "expected " + status + ", got " + reply.summary());
        return reply;
    }

    private void require(boolean holds, String otherwise) throws DemoFailedException {
        if (!holds) {
            throw new DemoFailedException(say.lastStep() + ": " + otherwise);
        }
    }

    static Duration median(List<Duration> durations) {
        var sorted = durations.stream().sorted().toList();
        var middle = sorted.get(sorted.size() / 2);
        return sorted.size() % 2 == 1 ? middle : middle.plus(sorted.get(sorted.size() / 2 - 1)).dividedBy(2);
    }

    static String seconds(long nanos) {
        return "%.1f s".formatted(nanos / 1e9);
    }

    /** Creates a body whose fields keep this order. */
    private static Map<String, String> inOrder(String field, String value, String nextField, String nextValue) {
        var body = new LinkedHashMap<String, String>();
        body.put(field, value);
        body.put(nextField, nextValue);
        return body;
    }
}
