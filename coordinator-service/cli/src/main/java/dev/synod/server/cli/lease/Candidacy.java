package dev.synod.server.cli.lease;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.http.WaitingRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** One candidate in one election, on its own session. */
final class Candidacy extends RenewedLease {

    private final String election;
    private final String process;
    private final String candidate;
    private final Optional<String> value;
    private String session = "";
    private String obstacle = "nobody leads";
    /** The position of the newest known change of leadership. */
    private long position;
    /** The term in which the program runs. */
    private long term;

    /** @param election its name, as a part of a path */
    Candidacy(InstanceClient instance, String election, String process, Duration ttl, Optional<String> value) {
        super(instance, ttl);
        this.election = "/v1/elections/" + election;
        this.process = process;
        // The cluster would take another process of the same name for this one, and both would lead.
        candidate = process + "-" + UUID.randomUUID();
        this.value = value;
    }

    /** Enters the election, and waits until this candidate leads. The fencing token is the term. */
    @Override
    Optional<Long> acquire(Optional<Duration> wait) throws IOException, InterruptedException {
        long start = System.nanoTime();
        enterWithin(wait.orElse(Duration.ZERO));
        while (true) {
            var left = wait.map(all -> all.minusNanos(System.nanoTime() - start)).orElse(ttl());
            try {
                // If the node refuses waits, a due renewal leads to a request that does not wait.
                var poll = poll(shortest(left, untilRenewal()));
                var now = look(poll, poll.plus(ANSWER));
                if (renew(ANSWER).isPresent()) {
                    enter(); // its session expired while no instance answered
                    pause(shortest(left, BETWEEN_TRIES));
                } else if (leads(now)) {
                    term = now.path("term").asLong();
                    var expiry = expiry();
                    if (expiry.isEmpty()) {
                        return Optional.of(term);
                    }
                    obstacle = expiry.get();
                }
            } catch (InterruptedIOException stopped) {
                throw stopped;
            } catch (IOException unanswered) {
                pause(BETWEEN_TRIES);
            }
            if (!left.isPositive()) {
                return Optional.empty();
            }
        }
    }

    @Override
    String obstacle() {
        return obstacle;
    }

    /** Without {@code --wait}, it tries once: the address may be wrong, and nobody would learn that. */
    private void enterWithin(Duration wait) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            try {
                enter();
                return;
            } catch (IOException unsettled) {
                if (!wait.minusNanos(System.nanoTime() - start).isPositive()) {
                    throw unsettled;
                }
                pause(BETWEEN_TRIES); // throws if the request was interrupted
            }
        }
    }

    private void enter() throws IOException {
        var body = new LinkedHashMap<String, Object>();
        body.put("ttl", ttl().toMillis() + "ms");
        body.put("process", process);
        value.ifPresent(text -> body.put("value", text));
        session = settled(instance().put(path(), body, ANSWER)).json().path("session").asString();
    }

    private String path() {
        return election + "/candidates/" + candidate;
    }

    /** Returns the election after its next change of leadership, or after {@code wait}. */
    private JsonNode look(Duration wait, Duration within) throws IOException {
        var path = election + "?afterPosition=" + position + "&wait=";
        var reply = HedgedRequest.firstReply(wait, within, (poll, left) ->
                WaitingRequest.reply(poll, asked -> instance().get(path + asked.toMillis() + "ms", left)));
        var now = settled(reply).json();
        position = now.path("position").asLong();
        obstacle = leader(now) + " leads";
        return now;
    }

    private static String leader(JsonNode now) {
        return now.path("leader").path("session").asString("nobody");
    }

    private boolean leads(JsonNode now) {
        return now.path("leader").path("candidate").asString("").equals(candidate) && leader(now).equals(session);
    }

    /** Notices at once if another candidate leads. */
    @Override
    Optional<String> renewWhenDue() throws IOException {
        var poll = poll(untilRenewal());
        var lost = lossIn(look(poll, shortest(left(), poll.plus(ANSWER))));
        return lost.isPresent() ? lost : renew(shortest(left(), ANSWER));
    }

    @Override
    Optional<String> confirm(Duration within) throws IOException {
        return lossIn(look(Duration.ZERO, within));
    }

    private Optional<String> lossIn(JsonNode now) {
        if (!leads(now)) {
            return Optional.of(obstacle());
        }
        return now.path("term").asLong() == term
                ? Optional.empty()
                : Optional.of("another candidate has led meanwhile");
    }

    @Override
    HttpReply sendRenewal(Duration within) throws IOException {
        return instance().post("/v1/sessions/" + session.replace("@", "%40") + "/keep-alive", within);
    }

    /** Withdraws the candidate. */
    @Override
    boolean leave() {
        try {
            var reply = remove(path());
            return reply.ok() || reply.status() == 404; // the cluster may never have received the candidate
        } catch (IOException unheard) {
            return false;
        }
    }
}
