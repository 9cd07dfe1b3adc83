package dev.synod.client.internal;

import dev.synod.api.Candidate;
import dev.synod.api.CandidateRequest;
import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroup.KeyClaim;
import dev.synod.api.PartitionGroup.Participant;
import dev.synod.api.PartitionNames;
import dev.synod.client.Lease;
import dev.synod.client.Partition;
import dev.synod.client.PartitionListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * The candidates that one session has in the elections of a group of partitions: one as a member, and one for each key
 * that it owns or awaits. It enters and withdraws them as the {@link PartitionPlan} says.
 *
 * <p>No candidate is used again after its withdrawal, so a late request can do no harm.
 */
final class KeyClaims {

    /** So many requests are sent at once. Those about one election keep their order. */
    private static final int LANES = 16;

    private final String written;
    private final String group;
    private final ActiveSession session;
    private final SessionPartitions.Context context;
    private final PartitionListener listener;
    private final Executor callbacks;
    private final Semaphore keyPermits;
    private final List<SerialExecutor> lanes;

    /** The name of the member's candidate, and the beginning of all others. Short, since each read has them all. */
    private final String member = UUID.randomUUID().toString().substring(0, 8);

    /** By the name of the key. */
    private final SortedMap<String, Claim> claims = new TreeMap<>();

    private PartitionMember.Keys keys = PartitionMember.Keys.of(new TreeMap<>());
    private long lastCandidate;
    private boolean isClosed;
    private boolean hasPlanned;
    private boolean isAtKeyLimit;

    /** @param callbacks calls the listener, one call at a time */
    KeyClaims(
            String written,
            ActiveSession session,
            SessionPartitions.Context context,
            PartitionListener listener,
            Executor callbacks) {
        this.written = written;
        group = context.names().naming().prefix() + written;
        this.session = session;
        this.context = context;
        this.listener = listener;
        this.callbacks = callbacks;
        keyPermits = context.keyPermits().apply(session);
        lanes = Stream.generate(() -> new SerialExecutor(context.executor())).limit(LANES).toList();
    }

    /**
     * A candidate for a key.
     *
     * @param name the end of the election's name
     * @param owned empty while it waits
     */
    record Claim(String name, String key, String election, String candidate, Optional<OwnedKey> owned) {

        Claim with(OwnedKey granted) {
            return new Claim(name, key, election, candidate, Optional.of(granted));
        }
    }

    ActiveSession session() {
        return session;
    }

    synchronized boolean isOpen() {
        return !isClosed && session.isAlive() && !session.isClosing();
    }

    synchronized List<Partition> owned() {
        return claims.values().stream()
                .<Partition>flatMap(claim -> claim.owned.stream())
                .filter(Lease::isValid)
                .toList();
    }

    /** Whether it owns all that the last plan has given it, up to the limit of keys. */
    synchronized boolean hasItsShare() {
        return hasPlanned && claims.values().stream().allMatch(claim -> claim.owned.isPresent());
    }

    synchronized boolean isAtKeyLimit() {
        return isAtKeyLimit;
    }

    /** Tells the others which keys this process knows, and gives up all other keys. */
    synchronized CompletableFuture<?> offer(PartitionMember.Keys offered) {
        keys = offered;
        var told = announce();
        List.copyOf(claims.values()).stream()
                .filter(claim -> !offered.byName().containsKey(claim.name))
                .forEach(this::giveUp);
        return told;
    }

    /** Leaves the group, and gives up all keys. The result completes when their work has ended. */
    synchronized CompletableFuture<?> close() {
        if (!isClosed) {
            isClosed = true;
            var unused = withdraw(PartitionNames.ofMembers(group), member);
        }
        var all = List.copyOf(claims.values());
        all.forEach(this::giveUp);
        return CompletableFuture.allOf(all.stream()
                .flatMap(claim -> claim.owned.stream())
                .map(OwnedKey::finished)
                .toArray(CompletableFuture<?>[]::new));
    }

    private void giveUp(Claim claim) {
        claim.owned.ifPresentOrElse(OwnedKey::giveUp, () -> withdrawInBackground(claim));
    }

    private void withdrawInBackground(Claim claim) {
        var unused = withdraw(claim);
    }

    /**
     * Takes the steps that this state of the group calls for. Returns their requests. Call it again only with a state
     * that was read after these have ended.
     *
     * @param mayMove false if it should only learn what it owns
     */
    synchronized List<CompletableFuture<?>> follow(PartitionGroup seen, boolean mayMove) {
        var requests = new ArrayList<CompletableFuture<?>>();
        if (!isOpen()) {
            return requests;
        }
        var self = seen.instances().stream()
                .filter(instance -> instance.session().equals(session.session()))
                .findAny()
                .orElse(new Participant(session.session(), Optional.empty(), List.of()));
        var inCluster = compare(self, requests);
        boolean isAnnounced = self.offer().equals(Optional.of(keys.offer()));
        if (!isAnnounced) {
            requests.add(announce());
        }
        hasPlanned = isAnnounced && mayMove;
        if (!hasPlanned) {
            return requests;
        }
        var plan = PartitionPlan.of(seen, session.session(), keys.byName().keySet());
        plan.toGiveUp(self, keys.byName().keySet(), name -> ownedKey(name).filter(OwnedKey::stays).isPresent())
                .forEach(name -> ownedKey(name).ifPresent(OwnedKey::giveUp));
        for (var claim : List.copyOf(claims.values())) {
            if (claim.owned.isEmpty() && !plan.wanted().contains(claim.name)) {
                requests.add(withdraw(claim));
            }
        }
        isAtKeyLimit = false;
        plan.wanted().stream().filter(name -> !inCluster.containsKey(name)).forEach(name -> ask(name, requests));
        return requests;
    }

    private Optional<OwnedKey> ownedKey(String name) {
        return Optional.ofNullable(claims.get(name)).flatMap(Claim::owned);
    }

    /** Learns which keys were granted or taken away. Returns the claims that the cluster has too, by their keys. */
    private Map<String, KeyClaim> compare(Participant self, List<CompletableFuture<?>> requests) {
        var inCluster = new HashMap<String, KeyClaim>();
        for (var there : self.claims()) {
            var claim = claims.get(there.key());
            if (claim != null && claim.candidate.equals(there.candidate())) {
                inCluster.put(there.key(), there);
            } else { // a late request has entered it again, or its withdrawal is on its way
                var election = PartitionNames.beforeKey(group) + there.key();
                requests.add(send(election, () -> context.client().withdraw(election, there.candidate())));
            }
        }
        for (var claim : List.copyOf(claims.values())) {
            var token = Optional.ofNullable(inCluster.get(claim.name)).flatMap(KeyClaim::fencingToken);
            if (claim.owned.isEmpty()) {
                token.ifPresent(term -> granted(claim, term));
            } else if (!token.equals(claim.owned.map(Lease::fencingToken))) {
                claim.owned.get().lose("it was taken away in the cluster");
                claim.owned.get().giveUp();
                requests.add(withdraw(claim));
            }
        }
        return inCluster;
    }

    /** Enters a candidate for the key, or repeats the request for one that the cluster does not have. */
    private void ask(String name, List<CompletableFuture<?>> requests) {
        var key = keys.byName().get(name);
        if (key != null && !claims.containsKey(name) && keyPermits.tryAcquire()) {
            var election = PartitionNames.beforeKey(group) + name;
            claims.put(name, new Claim(name, key, election, member + "-" + ++lastCandidate, Optional.empty()));
        }
        var claim = claims.get(name);
        if (claim == null) {
            isAtKeyLimit = true;
            return;
        }
        requests.add(send(claim.election, () -> {
            if (isOpen()) {
                var value = claim.key.equals(claim.name) ? session.session() : KeyClaim.valueOf(claim.key);
                stand(claim.election, claim.candidate, value)
                        .term()
                        .ifPresent(term -> granted(claim, term));
            }
        }));
    }

    private synchronized void granted(Claim claim, long token) {
        if (!claim.equals(claims.get(claim.name)) || !isOpen()) {
            return;
        }
        var owned = new OwnedKey(session, claim, token, listener, callbacks, context.executor());
        if (session.admit(owned)) {
            claims.put(claim.name, claim.with(owned));
            var unused = owned.finished().thenRun(() -> withdrawInBackground(claim));
            owned.begin();
        }
    }

    private CompletableFuture<?> announce() {
        var value = keys.offer().asValue();
        var election = PartitionNames.ofMembers(group);
        return send(election, () -> {
            if (isOpen()) {
                context.names().useElection(session, PartitionNames.ofMembers(written));
                stand(election, member, value);
            }
        });
    }

    private Candidate stand(String election, String candidate, String value) {
        var request = new CandidateRequest(
                Optional.of(session.session()),
                Optional.empty(),
                Optional.empty(),
                Optional.of(value),
                Optional.empty());
        return context.client().stand(election, candidate, request);
    }

    /** Hands the key on, or leaves its queue. */
    private synchronized CompletableFuture<?> withdraw(Claim claim) {
        var current = claims.get(claim.name);
        if (current == null || !current.candidate.equals(claim.candidate)) {
            return CompletableFuture.completedFuture(true);
        }
        claims.remove(claim.name);
        return withdraw(claim.election, claim.candidate).whenComplete((any, failure) -> keyPermits.release());
    }

    /** If the session is over, its closer withdraws what protects no work. */
    private CompletableFuture<?> withdraw(String election, String candidate) {
        Runnable request = () -> {
            if (session.isAlive()) {
                context.client().withdraw(election, candidate);
                session.late().withdrawn(election, candidate);
            }
        };
        var release = new PersistentRelease("the candidacy in " + election, session, context.executor(), request);
        return send(election, release::now);
    }

    private CompletableFuture<?> send(String election, Runnable request) {
        return CompletableFuture.runAsync(request, lanes.get(Math.floorMod(election.hashCode(), LANES)));
    }
}
