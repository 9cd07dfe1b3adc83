package dev.synod.client.internal;

import dev.synod.api.Session;
import dev.synod.client.SynodClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Finds the holds and candidates of one session that this process has given up. A request that was delayed, for example
 * in a paused node, can still create them. No name is used twice, so it is always safe to remove them again.
 */
final class LateRequests {

    private static final int MOST_WITHDRAWN = 1_000;

    /** Tells the holds from here from others that the application may have in this session. */
    private final String prefix = UUID.randomUUID().toString().replace("-", "") + "-";

    private final AtomicLong lastHold = new AtomicLong();
    private final Set<String> holdsInUse = ConcurrentHashMap.newKeySet();
    private final Set<Session.Candidacy> withdrawn = new LinkedHashSet<>();

    /** Returns the id for a new hold. It is in use until {@link #giveUp}. */
    String nextHold() {
        return use(prefix + lastHold.incrementAndGet());
    }

    /** The same for several locks. No right covers such a name, so other callers must not be able to guess it. */
    String nextSecretHold() {
        return use(prefix + UUID.randomUUID());
    }

    private String use(String hold) {
        holdsInUse.add(hold);
        return hold;
    }

    /** Notes that nobody asks for this hold, has it or releases it any more. */
    void giveUp(String hold) {
        holdsInUse.remove(hold);
    }

    /** Notes that this candidate has left its election for good. Only the newest ones are remembered. */
    synchronized void withdrawn(String election, String candidate) {
        withdrawn.add(new Session.Candidacy(election, candidate));
        if (withdrawn.size() > MOST_WITHDRAWN) {
            withdrawn.remove(withdrawn.iterator().next());
        }
    }

    /** Returns the requests that remove from Synod's answer what this process has given up. */
    synchronized List<Runnable> removals(Session session, SynodClient client) {
        var removals = new ArrayList<>(releases(session, client, holdsInUse::contains));
        session.candidacies().stream()
                .filter(withdrawn::contains)
                .forEach(late -> removals.add(() -> client.withdraw(late.election(), late.candidate())));
        return removals;
    }

    /** Returns the requests that release the holds from here in Synod's answer, except the needed ones. */
    List<Runnable> releases(Session session, SynodClient client, Predicate<String> isNeeded) {
        var releases = new ArrayList<Runnable>();
        var found = new HashSet<String>();
        for (var held : session.holds()) {
            if (held.hold().startsWith(prefix) && !isNeeded.test(held.hold()) && found.add(held.hold())) {
                // The answer does not say whether the hold is of one lock or of several.
                releases.add(() -> client.release(held.lock(), held.hold()));
                releases.add(() -> client.releaseAll(held.hold()));
            }
        }
        return releases;
    }
}
