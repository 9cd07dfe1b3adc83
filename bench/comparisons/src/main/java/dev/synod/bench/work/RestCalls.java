package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Traffic;
import dev.synod.bench.load.Work;
import dev.synod.bench.servers.Servers;
import dev.synod.bench.servers.SynodNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.util.function.ThrowingFunction;
import tools.jackson.databind.JsonNode;

/** Single requests of the REST API. Each thread has a session of its own, and the threads are spread over the nodes. */
public final class RestCalls {

    private static final AtomicLong NUMBERS = new AtomicLong();

    private final Servers servers;
    private final Deployment deployment;

    private record Callers(SynodNodes nodes, List<String> sessions) {

        JsonNode send(int thread, String method, String path) throws IOException {
            return nodes.http().send(method, nodes.url(thread), "/v1/" + path);
        }

        JsonNode send(int thread, String method, String path, Object body) throws IOException {
            return nodes.http().send(method, nodes.url(thread), "/v1/" + path, body);
        }

        /** Returns the path of the hold. */
        String acquire(int thread, String lock) throws IOException {
            var hold = "locks/" + lock + "/holds/h" + NUMBERS.incrementAndGet();
            send(thread, "PUT", hold, Map.of("session", sessions.get(thread), "wait", "20s"));
            return hold;
        }
    }

    public RestCalls(Servers servers, Deployment deployment) {
        this.servers = servers;
        this.deployment = deployment;
    }

    public Contender locks() {
        return contender("lock", callers -> Counters.under((thread, key) -> {
            var hold = callers.acquire(thread, "counter:" + key);
            return () -> callers.send(thread, "DELETE", hold);
        }));
    }

    public Contender writes(int bytes) {
        var text = "x".repeat(bytes);
        return contender("event of " + bytes + " bytes", callers -> Work.of((thread, key) -> callers.send(
                thread, "POST", "topics/written/events",
                Map.of("session", callers.sessions().get(thread), "type", "written", "data", text))));
    }

    public Contender reads() {
        return contender("read", callers -> {
            var lock = "read-" + NUMBERS.incrementAndGet();
            callers.acquire(0, lock);
            return Work.of((thread, key) -> callers.send(thread, "GET", "locks/" + lock).required("holders"));
        });
    }

    private Contender contender(String feature, ThrowingFunction<Callers, Work> work) {
        return new Contender(Contender.SYNOD, deployment.of("REST, " + feature), () -> {
            var callers = new Callers(deployment.nodes(servers), new ArrayList<>());
            for (int thread = 0; thread < Traffic.MOST.threads(); thread++) {
                var session = callers.send(thread, "POST", "sessions", Map.of("process", "rest", "ttl", "24h"));
                callers.sessions().add(session.required("id").asString());
            }
            return work.apply(callers);
        });
    }
}
