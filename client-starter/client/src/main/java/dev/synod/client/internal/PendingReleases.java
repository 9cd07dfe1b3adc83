package dev.synod.client.internal;

import dev.synod.client.LockOptions;
import dev.synod.client.SynodException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/** The releases of a session whose callers have gone on. Nothing in this process may see their locks as taken. */
final class PendingReleases {

    /** @param over completes when Synod has confirmed it, or has not answered for the client's patience */
    record Release(String lock, LockOptions options, CompletableFuture<Void> over) {}

    private final Set<Release> releases = ConcurrentHashMap.newKeySet();

    /** Notes a release. Run the result when it is over. */
    Runnable begin(String lock, LockOptions options) {
        var release = new Release(lock, options, new CompletableFuture<>());
        releases.add(release);
        return () -> {
            releases.remove(release);
            release.over().complete(null);
        };
    }

    List<Release> of(Collection<String> locks) {
        return releases.isEmpty()
                ? List.of()
                : releases.stream().filter(release -> locks.contains(release.lock())).toList();
    }

    /** @throws SynodException.Unavailable if the thread is interrupted */
    static void await(List<Release> awaited) {
        try {
            for (var release : awaited) {
                release.over().get();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SynodException.Unavailable("interrupted while waiting", interrupted);
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("the end of a release is no failure", impossible);
        }
    }

    List<Release> all() {
        return List.copyOf(releases);
    }
}
