package dev.synod.server.cli.lease;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.HttpReply.RefusedException;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A lock that is held, or the lead of an election. Used by one thread at a time.
 *
 * <p>The holder gives up before the cluster does. It counts the TTL from the moment at which it sent the last answered
 * renewal, and subtracts what a slow clock could cost, and some time to stop its program.
 */
abstract class RenewedLease {

    /** An instance answers within 5 s plus the request's wait; after this time the answer counts as lost. */
    static final Duration ANSWER = Duration.ofSeconds(7);

    /** One twentieth, 5 %: how much slower this machine's clock may run than the president's. */
    private static final int RATE_BOUND = 20;

    /** On a busy machine, it took two thirds of a second until a program had handled its signal. */
    static final Duration SHORTEST_STOP = Duration.ofSeconds(1);

    /** The most time that a program gets between SIGTERM and SIGKILL. */
    static final Duration LONGEST_STOP = Duration.ofSeconds(5);

    static final Duration BETWEEN_TRIES = Duration.ofMillis(200);

    private static final String NOT_RENEWED = "no renewal was answered in time";

    /** After 60 s, nginx would take the node for failed. */
    private static final Duration LONGEST_POLL = Duration.ofSeconds(30);

    /** For the answer to {@link #confirm}, which delays the release. */
    private static final Duration TO_CONFIRM = Duration.ofSeconds(2);

    private final InstanceClient instance;
    private final Duration ttl;

    /** When the last answered renewal was sent, in {@link System#nanoTime}. */
    private long renewedNanos = System.nanoTime();

    RenewedLease(InstanceClient instance, Duration ttl) {
        this.instance = instance;
        this.ttl = ttl;
    }

    final InstanceClient instance() {
        return instance;
    }

    final Duration ttl() {
        return ttl;
    }

    /**
     * Waits for the lease, and returns its fencing token; empty if others still had it when the wait was over.
     *
     * @param wait empty to wait for ever
     * @throws IOException if no answer settled the request
     * @throws RefusedException if the instance refused it
     */
    abstract Optional<Long> acquire(Optional<Duration> wait) throws IOException, InterruptedException;

    /** Why the last {@link #acquire} was in vain, for people. */
    abstract String obstacle();

    /** Sends a renewal, and returns the reply. Several threads may call this at once. */
    abstract HttpReply sendRenewal(Duration within) throws IOException;

    /** Waits until a renewal is due, and renews. Returns why the lease is lost; empty if it is not. */
    abstract Optional<String> renewWhenDue() throws IOException, InterruptedException;

    /** Asks without waiting. Returns why the lease is lost; empty if it has lasted since it was acquired. */
    abstract Optional<String> confirm(Duration within) throws IOException;

    /** Gives the lease back. False if no instance confirmed it; then it ends with its TTL. */
    abstract boolean leave();

    /** Renews the lease until it is lost, and returns the reason. */
    final String keepAlive() throws InterruptedException {
        // A refusal, else the first failure: the last request has too little time to say much.
        var cause = Optional.<Exception>empty();
        while (left().isPositive()) {
            try {
                var lost = renewWhenDue();
                if (lost.isPresent()) {
                    return lost.get();
                }
                cause = Optional.empty();
            } catch (InterruptedIOException stopped) {
                throw new InterruptedException(stopped.getMessage());
            } catch (IOException | RefusedException failed) {
                cause = Optional.of(failed instanceof RefusedException ? failed : cause.orElse(failed));
                pause(shortest(left(), BETWEEN_TRIES));
            }
        }
        return cause.map(RenewedLease::whyNotRenewed).orElse(NOT_RENEWED);
    }

    private static String whyNotRenewed(Exception failure) {
        return (failure instanceof RefusedException ? "its renewal was refused" : NOT_RENEWED) + ": "
                + failure.getMessage();
    }

    /** Returns why the lease has not lasted until now; empty if it has. Without an answer, its TTL decides. */
    final Optional<String> loss() {
        var expiry = expiry();
        try {
            return confirm(TO_CONFIRM);
        } catch (IOException | RefusedException unanswered) {
            return expiry;
        }
    }

    /** How long one request may wait: at most a third of the TTL, since the session must be renewed too. */
    final Duration poll(Duration left) {
        return left.isNegative() ? Duration.ZERO : shortest(left, shortest(ttl.dividedBy(3), LONGEST_POLL));
    }

    /** The time until the holder must give up. No request for a renewal may take longer. */
    final Duration left() {
        return lasting(ttl).minus(sinceRenewal());
    }

    /** How long a renewal lasts for the holder. A short TTL leaves less time to stop, because renewals need it. */
    static Duration lasting(Duration ttl) {
        var spare = ttl.compareTo(SHORTEST_STOP) > 0 ? ttl.minus(SHORTEST_STOP).dividedBy(3) : Duration.ZERO;
        return ttl.minus(ttl.dividedBy(RATE_BOUND)).minus(shortest(toStop(ttl), spare));
    }

    /**
     * The time between SIGTERM and SIGKILL after a loss: a sixth of the TTL, within bounds. With a TTL of 4 s or more,
     * it is over before the cluster can give the lease to another.
     */
    static Duration toStop(Duration ttl) {
        var share = ttl.dividedBy(6);
        return share.compareTo(SHORTEST_STOP) > 0 ? shortest(share, LONGEST_STOP) : SHORTEST_STOP;
    }

    /** Renews once. Returns why the lease is lost; empty if it is not. */
    final Optional<String> renew(Duration within) throws IOException {
        long sent = System.nanoTime();
        var reply = HedgedRequest.firstReply(Duration.ZERO, within, (wait, left) -> sendRenewal(left));
        if (reply.status() == 404 || reply.status() == 410) {
            return Optional.of(reply.summary());
        }
        var lost = lossInRenewal(settled(reply));
        if (lost.isEmpty()) {
            renewedNanos = sent;
        }
        return lost;
    }

    /** Returns why a successful renewal is not one of this lease; empty if it is. */
    Optional<String> lossInRenewal(HttpReply reply) {
        return Optional.empty();
    }

    /** Returns why the holder must give up now; empty if the last renewal still lasts. */
    final Optional<String> expiry() {
        return left().isPositive() ? Optional.empty() : Optional.of(NOT_RENEWED);
    }

    /**
     * Returns a success.
     *
     * @throws IOException if the request can be sent again
     * @throws RefusedException if that would not help
     */
    final HttpReply settled(HttpReply reply) throws IOException {
        if (!HedgedRequest.settles(reply)) {
            throw new IOException(instance.url() + " answered " + reply.summary());
        }
        return reply.orRefuse();
    }

    /** Removes the hold or the candidate. A late copy does no harm, since no name is used again after that. */
    final HttpReply remove(String path) throws IOException {
        return HedgedRequest.firstReply(Duration.ZERO, ANSWER, (wait, left) -> instance.delete(path, left));
    }

    /** The time until the next renewal; negative if that is overdue. */
    final Duration untilRenewal() {
        return ttl.dividedBy(3).minus(sinceRenewal());
    }

    private Duration sinceRenewal() {
        return Duration.ofNanos(System.nanoTime() - renewedNanos);
    }

    /** Does not wait at all if the time is not positive. */
    static void pause(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    static Duration shortest(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }
}
