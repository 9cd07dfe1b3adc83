package dev.synod.server.cli.bench;

import dev.synod.api.Session;
import dev.synod.client.internal.http.HttpConnection;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One client, with a connection and a session. Used by one thread at a time. After a request without an answer, it goes
 * on at the next instance: it may hold the lock for which all others wait.
 */
final class BenchClient {

    private static final Duration WITHIN = Duration.ofSeconds(10);
    private static final String DATA = "x".repeat(256);

    /** It uses the first one. */
    private final Deque<InstanceClient> instances;

    private final String shared;
    private final String own;
    private final Duration ttl;
    private Optional<String> session = Optional.empty();
    private long hold;
    private HttpConnection connection;
    private boolean isDisconnected;

    /**
     * Has no session yet.
     *
     * @param shared the name of the lock and the topic that all clients share
     * @param own the name of this client and its lock
     * @param ttl of the session, which is not renewed
     */
    BenchClient(List<InstanceClient> instances, String shared, String own, Duration ttl) {
        this.instances = new ArrayDeque<>(instances);
        this.shared = shared;
        this.own = own;
        this.ttl = ttl;
        connection = instances.getFirst().connection();
    }

    /** Opens the session. If the outcome is unknown, another call does not open a second one. */
    void open() throws IOException {
        var request = Map.of("process", own, "ttl", ttl.toMillis() + "ms");
        var reply = instances.getFirst().postOnce("/v1/sessions", request, own, WITHIN);
        session = Optional.of(reply.as(Session.class).id());
    }

    /** Sends what the workload asks for: one request, or two for a lock. */
    HttpReply send(Workload workload) throws IOException {
        return switch (workload) {
            case LOCKS -> acquireAndRelease(own, "0s");
            case CONTENDED -> acquireAndRelease(shared, "10s");
            case WRITES -> send(
                    "POST",
                    "/v1/topics/" + shared + "/events",
                    "{\"session\":\"" + session.orElseThrow() + "\",\"type\":\"bench\",\"data\":\"" + DATA + "\"}");
            case READS -> send("GET", "/v1/locks/" + own, "");
            case LOCAL_READS -> send("GET", "/v1/locks/" + own + "?consistency=local", "");
        };
    }

    private HttpReply send(String method, String path, String json) throws IOException {
        var instance = instances.getFirst();
        try {
            return instance.send(connection, method, path, json);
        } catch (IOException unanswered) {
            useNextInstance();
            throw new IOException(instance.url() + ": " + unanswered.getMessage(), unanswered);
        }
    }

    private synchronized void useNextInstance() {
        if (!isDisconnected) {
            connection.close();
            instances.addLast(instances.removeFirst());
            connection = instances.getFirst().connection();
        }
    }

    /**
     * Names a new hold each time, since a session cannot take a released one again. After an unknown outcome, the next
     * call names the same hold: if the client has the lock already, it must not wait for itself.
     */
    private HttpReply acquireAndRelease(String lock, String wait) throws IOException {
        var path = "/v1/locks/" + lock + "/holds/" + own + "-" + hold;
        var request = "{\"session\":\"" + session.orElseThrow() + "\",\"wait\":\"" + wait + "\"}";
        var reply = send("PUT", path, request);
        if (reply.ok()) {
            reply = send("DELETE", path, "");
        }
        if (reply.ok() || reply.status() == 409 || reply.status() == 410) {
            hold++;
        }
        return reply;
    }

    /** Ends a request that waits, and lets all later ones fail. Any thread may call this. */
    synchronized void disconnect() {
        isDisconnected = true;
        connection.close();
    }

    /**
     * The path of the session; empty if there is none. A request that deletes it also releases what the client holds.
     * If the answer to its opening was lost, this asks again.
     */
    Optional<String> sessionPath() {
        try {
            if (session.isEmpty()) {
                open();
            }
        } catch (IOException | HttpReply.RefusedException unknown) {
            // The verb has already said what is wrong. If there is a session, it holds nothing, and expires by itself.
        }
        return session.map(id -> "/v1/sessions/" + URLEncoder.encode(id, StandardCharsets.UTF_8));
    }
}
