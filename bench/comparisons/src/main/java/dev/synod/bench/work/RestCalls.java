package dev.synod.bench.work;

import dev.synod.bench.load.Contender;
import dev.synod.bench.load.Traffic;
import dev.synod.bench.load.Work;
import dev.synod.bench.servers.Servers;
import dev.synod.bench.servers.SynodNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.springframework.util.function.ThrowingFunction;
import tools.jackson.databind.JsonNode;

/** Single requests of the REST API. Each thread has a session of its own, and the threads are spread over the nodes. */
public final class RestCalls {

    /** The data of each event in a page. */
    static final String PAGED = "x".repeat(256);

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
            var hold = "locks/" + lock + "/holds/" + Unique.name("hold");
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
            var lock = Unique.name("read");
            callers.acquire(0, lock);
            return Work.of((thread, key) -> callers.send(thread, "GET", "locks/" + lock).required("holders"));
        });
    }

    public Contender severalLocks(int count) {
        return contender(count + " locks at once", callers -> Counters.under((thread, key) -> {
            var hold = "holds/" + Unique.name("hold");
            var locks = IntStream.range(0, count).mapToObj(lock -> Map.of("lock", "counter:" + key + ":" + lock));
            callers.send(thread, "PUT", hold,
                    Map.of("session", callers.sessions().get(thread), "locks", locks.toList(), "wait", "20s"));
            return () -> callers.send(thread, "DELETE", hold);
        }));
    }

    /** A call enters the thread's election, which it then leads, and withdraws. */
    public Contender leads() {
        return contender("lead", callers -> Work.of((thread, key) -> {
            var candidate = "elections/rest-" + thread + "/candidates/" + Unique.name("candidate");
            callers.send(thread, "PUT", candidate, Map.of("session", callers.sessions().get(thread)));
            callers.send(thread, "DELETE", candidate);
        }));
    }

    public Contender runs() {
        return contender("run of a job", callers -> {
            var job = Unique.name("job") + "-";
            return Work.of((thread, key) -> {
                var run = "jobs/" + job + thread + "/runs/" + Unique.firing();
                var claimed = callers.send(thread, "PUT", run, Map.of("session", callers.sessions().get(thread)));
                callers.send(thread, "POST", run + "/outcome",
                        Map.of("fencingToken", claimed.required("fencingToken"), "outcome", "succeeded"));
            });
        });
    }

    public Contender pages(int size) {
        return contender("page of " + size + " events", callers -> {
            var page = "topics/" + topicWith(callers.nodes(), size) + "/events?limit=" + size;
            return Work.of((thread, key) -> callers.send(thread, "GET", page).required("events").required(size - 1));
        });
    }

    /** Returns the name of a new topic with so many events. Its cursor keeps them if memory gets short. */
    static String topicWith(SynodNodes nodes, int events) throws IOException {
        var topic = Unique.name("page");
        var cursor = Map.of("sequence", 0);
        nodes.http().send("PUT", nodes.url(0), "/v1/topics/" + topic + "/consumers/bench", cursor);
        var event = Map.of("session", session(nodes, 0), "type", "written", "data", PAGED);
        nodes.http().send("POST", nodes.url(0), "/v1/topics/" + topic + "/events", Collections.nCopies(events, event));
        return topic;
    }

    private static String session(SynodNodes nodes, int thread) throws IOException {
        return nodes.http()
                .send("POST", nodes.url(thread), "/v1/sessions", Map.of("process", "rest", "ttl", "24h"))
                .required("id")
                .asString();
    }

    private Contender contender(String feature, ThrowingFunction<Callers, Work> work) {
        return new Contender(Contender.SYNOD, deployment.of("REST, " + feature), () -> {
            var callers = new Callers(deployment.nodes(servers), new ArrayList<>());
            for (int thread = 0; thread < Traffic.MOST.threads(); thread++) {
                callers.sessions().add(session(callers.nodes(), thread));
            }
            return work.apply(callers);
        });
    }
}
