package dev.synod.server.security;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.security.oauth2.jwt.Jwt;

/**
 * Remembers which JWTs had a right signature. Checking one takes as long as a whole request, and needs its issuer from
 * time to time. An outage of the issuer must not end the sessions of all its callers.
 */
final class VerifiedJwts {

    /** An issuer may withdraw a key, so each JWT is checked again after this time. */
    private static final Duration KEPT_FOR = Duration.ofSeconds(30);

    /** For a while after {@code exp}, the issuer still accepts a JWT. Requests that last share such a verdict. */
    private static final Duration SHARED_FOR = Duration.ofSeconds(2);

    /** If its issuer cannot say, a JWT counts so long after its last successful check. */
    private static final Duration KEPT_IN_OUTAGE = Duration.ofMinutes(15);

    /** How long the caller of a known JWT waits for the issuer. Keep-alives have little more time. */
    private static final Duration ISSUER_TIME = Duration.ofMillis(500);

    /** A request that lasts tests its JWT about once a second. After this time, it has missed some tests. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    static final int MOST = 4_096;

    /** How many requests with unknown JWTs may wait for the issuer. They take the places of other callers. */
    static final int MOST_WAITING = 32;

    /** How long further ones wait for their turn: enough for a burst while a healthy issuer answers. */
    private static final Duration FOR_A_TURN = Duration.ofSeconds(2);

    /** What counts of a JWT. */
    record Claims(Optional<String> subject, Optional<Instant> expires) {

        static Claims of(Jwt token) {
            return new Claims(Optional.ofNullable(token.getSubject()), Optional.ofNullable(token.getExpiresAt()));
        }

        boolean isValid(Instant now) {
            return expires.map(now::isBefore).orElse(true);
        }
    }

    /** @param verdict that of the issuer, or the earlier one if the issuer fails or is late */
    private record Recheck(Instant at, CompletableFuture<Optional<Claims>> verdict) {}

    private static final class Verified {
        private final Claims claims;
        private final Instant at;
        private Optional<Recheck> recheck = Optional.empty();

        Verified(Claims claims, Instant at) {
            this.claims = claims;
            this.at = at;
        }

        boolean counts(Instant now, Duration keptFor) {
            return isWithin(keptFor, at, now) && claims.isValid(now);
        }

        /** All requests with this JWT share one check. If it fails, the next one comes at the usual time. */
        synchronized CompletableFuture<Optional<Claims>> checkAgain(Instant now, Supplier<Optional<Claims>> check) {
            if (recheck.filter(last -> isWithin(KEPT_FOR, last.at(), now)).isEmpty()) {
                var verdict = CompletableFuture.supplyAsync(check, Thread::startVirtualThread)
                        .orTimeout(ISSUER_TIME.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(unavailable -> Optional.of(claims));
                recheck = Optional.of(new Recheck(now, verdict));
            }
            return recheck.orElseThrow().verdict();
        }
    }

    private final Map<TokenHash, Verified> tokens = new ConcurrentHashMap<>();
    private final Semaphore waiting = new Semaphore(MOST_WAITING);

    /**
     * Returns the claims of a JWT; empty if its issuer refuses it.
     *
     * @param issuer checks the JWT, and may block. This throws its exceptions, unless the JWT is known
     */
    Optional<Claims> verify(TokenHash hash, Instant now, Supplier<Optional<Claims>> issuer) {
        Supplier<Optional<Claims>> check = () -> {
            var verdict = issuer.get();
            verdict.ifPresentOrElse(claims -> add(hash, claims, now), () -> tokens.remove(hash));
            return verdict;
        };
        return find(hash, now).or(() -> find(hash, now, KEPT_IN_OUTAGE)
                .map(known -> known.checkAgain(now, check).join())
                .orElseGet(() -> checkUnknown(check)));
    }

    /**
     * Returns whether a verified JWT still counts at some time, for one request that lasts. That test only begins to
     * {@link #verify} the JWT again, and a later test has the result. But the first test, and one after a pause, wait
     * for it: a stream makes no test while its client is slow.
     */
    Predicate<Instant> watch(TokenHash hash, Supplier<Optional<Claims>> issuer) {
        return new Watch(hash, issuer)::counts;
    }

    private final class Watch {
        private final TokenHash hash;
        private final Supplier<Optional<Claims>> issuer;
        private CompletableFuture<Boolean> check = CompletableFuture.completedFuture(true);
        private Instant testedAt = Instant.MIN;

        /** Kept here too, since other JWTs may replace it while the issuer cannot say. */
        private Optional<Verified> last;

        Watch(TokenHash hash, Supplier<Optional<Claims>> issuer) {
            this.hash = hash;
            this.issuer = issuer;
            last = Optional.ofNullable(tokens.get(hash));
        }

        synchronized boolean counts(Instant now) {
            var known = Optional.ofNullable(tokens.get(hash));
            last = known.or(() -> last);
            boolean isDue = known.filter(it -> it.counts(now, KEPT_FOR) || isWithin(SHARED_FOR, it.at, now)).isEmpty();
            if (isDue && check.getNow(false)) {
                boolean countsInOutage = last.filter(it -> it.counts(now, KEPT_IN_OUTAGE)).isPresent();
                check = CompletableFuture.supplyAsync(() -> verify(hash, now, issuer), Thread::startVirtualThread)
                        .handle((claims, unavailable) -> unavailable == null ? claims.isPresent() : countsInOutage);
            }
            boolean hasPaused = !isWithin(PAUSE, testedAt, now);
            testedAt = now;
            return hasPaused ? check.join() : check.getNow(true);
        }
    }

    private Optional<Claims> checkUnknown(Supplier<Optional<Claims>> check) {
        if (!awaitTurn()) {
            throw new IssuerUnavailableException();
        }
        try {
            return check.get();
        } finally {
            waiting.release();
        }
    }

    private boolean awaitTurn() {
        try {
            return waiting.tryAcquire(FOR_A_TURN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void add(TokenHash hash, Claims claims, Instant now) {
        if (tokens.size() >= MOST && !tokens.containsKey(hash)) {
            makeRoom(now);
        }
        tokens.put(hash, new Verified(claims, now));
    }

    /** One subject can show any number of JWTs, so it must not replace those of others. */
    private void makeRoom(Instant now) {
        // A request that began later may have added a JWT already, so its age can be negative.
        tokens.values().removeIf(it -> !it.claims.isValid(now) || it.at.plus(KEPT_IN_OUTAGE).isBefore(now));
        if (tokens.size() < MOST) {
            return;
        }
        var bySubject = tokens.entrySet().stream().collect(Collectors.groupingBy(it -> it.getValue().claims.subject()));
        bySubject.values().stream().max(Comparator.comparingInt(List::size)).ifPresent(most -> most.stream()
                .sorted(Comparator.comparing(it -> it.getValue().at))
                .limit((most.size() + 1) / 2)
                .forEach(it -> tokens.remove(it.getKey())));
    }

    /** Empty unless the JWT with this hash was verified lately, and has not expired. Never blocks. */
    Optional<Claims> find(TokenHash hash, Instant now) {
        return find(hash, now, KEPT_FOR).map(token -> token.claims);
    }

    /** The same, also if its next check is due. That is not enough to authenticate a request. */
    Optional<Claims> findLast(TokenHash hash, Instant now) {
        return find(hash, now, KEPT_IN_OUTAGE).map(token -> token.claims);
    }

    private Optional<Verified> find(TokenHash hash, Instant now, Duration age) {
        return Optional.ofNullable(tokens.get(hash)).filter(token -> token.counts(now, age));
    }

    private static boolean isWithin(Duration time, Instant since, Instant now) {
        return !now.isBefore(since) && now.isBefore(since.plus(time));
    }
}
