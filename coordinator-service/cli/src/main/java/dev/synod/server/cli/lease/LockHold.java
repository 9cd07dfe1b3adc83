package dev.synod.server.cli.lease;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.http.WaitingRequest;
import dev.synod.server.cli.output.Age;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** One hold of one lock, on its own session. */
final class LockHold extends RenewedLease {

    private final String path;
    private final String process;
    private String obstacle = "";
    private long token;

    LockHold(InstanceClient instance, String path, String process, Duration ttl) {
        super(instance, ttl);
        this.path = path;
        this.process = process;
    }

    /** Waits in the lock's queue. */
    @Override
    Optional<Long> acquire(Optional<Duration> wait) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            var left = wait.map(all -> all.minusNanos(System.nanoTime() - start)).orElse(ttl());
            long asked = System.nanoTime();
            try {
                var hold = ask(left.isNegative() ? Duration.ZERO : left);
                boolean isHeld = hold.path("state").asString("").equals("held");
                token = tokenOf(hold);
                if (isHeld && isRenewed()) {
                    return Optional.of(token);
                }
                if (!left.isPositive()) {
                    return Optional.empty();
                }
                // A node that has no room for one more wait answers at once.
                pause(shortest(left, BETWEEN_TRIES).minusNanos(isHeld ? 0 : System.nanoTime() - asked));
            } catch (InterruptedIOException stopped) {
                throw stopped;
            } catch (IOException unsettled) {
                if (!left.isPositive()) {
                    throw unsettled;
                }
                pause(shortest(left, BETWEEN_TRIES));
            }
        }
    }

    /** Sends one request. Returns the hold, which may still wait; a missing node if the lock is not free. */
    private JsonNode ask(Duration left) throws IOException, InterruptedException {
        var poll = poll(left);
        boolean stays = left.compareTo(poll) > 0;
        var reply = WaitingRequest.reply(poll, wait -> put(wait, stays));
        if (reply.status() == 409 || reply.status() == 410) {
            obstacle = holders(reply);
            pause(shortest(left, BETWEEN_TRIES));
            return MissingNode.getInstance();
        }
        return settled(reply).json();
    }

    private HttpReply put(Duration wait, boolean stays) throws IOException {
        var request = Map.of(
                "ttl", ttl().toMillis() + "ms", "process", process, "wait", wait.toMillis() + "ms", "queue", stays);
        return instance().put(path, request, wait.plus(ANSWER));
    }

    /** The session may be as old as the first request, so only a renewal shows how long the hold lasts. */
    private boolean isRenewed() throws IOException, InterruptedException {
        Optional<String> lost;
        try {
            lost = renew(ANSWER);
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException unanswered) {
            pause(BETWEEN_TRIES); // one error must not cost the lock, also if the wait is over
            lost = renew(ANSWER);
        }
        lost = lost.or(this::expiry);
        lost.ifPresent(why -> obstacle = why);
        return lost.isEmpty();
    }

    /** The server renews a hold by its name. After a loss, a delayed copy of a request can use that name again. */
    @Override
    Optional<String> lossInRenewal(HttpReply reply) {
        return tokenOf(reply.json()) == token
                ? Optional.empty()
                : Optional.of("the hold with fencing token " + token + " has ended");
    }

    /** 0 if the hold waits. */
    private static long tokenOf(JsonNode hold) {
        return hold.path("fencingToken").asLong(0);
    }

    @Override
    String obstacle() {
        return obstacle;
    }

    /** Who has the lock, for people; the problem's own text if it names nobody. */
    private static String holders(HttpReply reply) {
        var problem = reply.json();
        var holders = problem.path("holders");
        if (holders.isEmpty()) {
            return reply.summary();
        }
        var first = holders.path(0);
        int others = holders.size() - 1;
        int waiting = problem.path("queueLength").asInt(0);
        return first.path("session").asString() + " has held it for " + 
                Age.since(java.time.Instant.parse(first.path("grantedAt").asString()))
                + (others == 0 ? "" : ", and so have " + others + " others")
                + (waiting == 0 ? "" : "; " + waiting + " wait already")
                + ". To wait longer, use for example --wait 5m";
    }

    @Override
    Optional<String> renewWhenDue() throws IOException, InterruptedException {
        pause(untilRenewal());
        return renew(shortest(left(), ANSWER));
    }

    @Override
    Optional<String> confirm(Duration within) throws IOException {
        return renew(within);
    }

    @Override
    HttpReply sendRenewal(Duration within) throws IOException {
        return instance().post(path + "/renew", Map.of(), within);
    }

    /** Releases the hold, or leaves the queue. */
    @Override
    boolean leave() {
        try {
            return remove(path).ok();
        } catch (IOException unheard) {
            return false;
        }
    }
}
