package dev.synod.server.cli;

import java.time.Instant;
import java.util.stream.Collectors;

/** Lets a fake instance open the session {@code s@1}, renew it, and grant it each lock and each lead. */
record FakeLeases(FakeInstance instance) {

    static final String KEEP_ALIVE = "POST /v1/sessions/s";
    static final String LOCK = "PUT /v1/locks/";
    static final String STAND = "PUT /v1/elections/";
    static final String ELECTION = "GET /v1/elections/";

    static final String HELD = """
            {"lock":"e","hold":"h","session":"s@1","mode":"exclusive","state":"held","fencingToken":5,\
            "grantedPosition":5,"grantedAt":"2026-12-24T03:00:00Z"}""";

    static final String WAITING = """
            {"lock":"e","hold":"h","session":"s@1","mode":"exclusive","state":"waiting","queuePosition":1}""";

    static FakeLeases at(FakeInstance instance) {
        var leases = new FakeLeases(instance);
        instance.answers("POST /v1/sessions", leases::session)
                .answers(LOCK, HELD)
                .answers(STAND, () -> leases.candidate(1))
                .answers(ELECTION, () -> leases.leading(1))
                .answers("DELETE /", "{}");
        return leases;
    }

    /** The session with each hold that was asked for. */
    String session() {
        return session(instance.requests().stream()
                .filter(request -> request.startsWith(LOCK))
                .map(request -> request.split("/", -1))
                .map(path -> "{\"lock\":\"%s\",\"hold\":\"%s\"}".formatted(path[3], decoded(path[5])))
                .collect(Collectors.joining(",")));
    }

    static String session(String holds) {
        return """
                {"id":"s@1","process":"s","ttl":"9s","metadata":{},"openedPosition":1,"openedAt":"%s","holds":[%s],\
                "candidacies":[]}""".formatted(Instant.now(), holds);
    }

    /** The newest candidate, as the leader in this term. */
    String candidate(int term) {
        var put = instance.requests().stream().filter(request -> request.startsWith(STAND)).toList().getLast();
        return """
                {"election":"e","candidate":"%s","session":"s@1","value":"","priority":0,"state":"leader","term":%d}"""
                .formatted(decoded(put.substring(put.lastIndexOf('/') + 1)), term);
    }

    String leading(int term) {
        return """
                {"election":"e","position":1,"term":%1$d,"leader":%2$s,"candidates":[%2$s]}"""
                .formatted(term, candidate(term));
    }

    private static String decoded(String name) {
        return name.replace("%3A", ":");
    }
}
