package dev.synod.service.explanation;

import dev.synod.coordination.WaitGraph;
import dev.synod.coordination.WaitGraph.Wait;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Follows waits from one session to the next, and describes them. */
record WaitChain(WaitGraph waits, Viewer viewer) {

    /** So many waits are described; the rest is left out. */
    private static final int MOST = 6;

    WaitChain {
        waits = waits.withoutRepeats();
    }

    /** A session that waits for a lock, and one of those that it waits for. */
    record Link(SessionId waiter, LockName lock, SessionId waitsFor) {}

    /**
     * Returns for whom a session waits, for whom that one waits, and so on: to a session that does not wait, or to one
     * that was there before. Empty if the session itself does not wait.
     */
    List<Link> from(SessionId start) {
        var seen = new TreeSet<SessionId>();
        var chain = new ArrayList<Link>();
        var at = Optional.of(start);
        while (at.filter(seen::add).isPresent()) {
            var next = link(at.get());
            next.ifPresent(chain::add);
            at = next.map(Link::waitsFor);
        }
        return List.copyOf(chain);
    }

    /** Returns whether the last session of a chain waits for one before it. */
    static boolean endsInCircle(List<Link> chain) {
        return !chain.isEmpty()
                && chain.stream().map(Link::waiter).anyMatch(chain.getLast().waitsFor()::equals);
    }

    private Optional<Link> link(SessionId waiter) {
        for (Wait wait : waits.waits()) {
            if (wait.session().equals(waiter)) {
                var other = wait.waitsFor().stream().filter(session -> !session.equals(waiter)).findFirst();
                if (other.isPresent()) {
                    return Optional.of(new Link(waiter, wait.lock(), other.get()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the circles of waits in which one session waits for another to release this lock. */
    List<List<Link>> circles(LockName lock) {
        return circles().stream()
                .filter(circle -> circle.stream().anyMatch(link -> link.lock().equals(lock)))
                .toList();
    }

    /** Returns all circles of waits. In each, the last session waits for the first. */
    List<List<Link>> circles() {
        return waits.cycles().stream().map(this::links).toList();
    }

    private List<Link> links(List<SessionId> circle) {
        var links = new ArrayList<Link>();
        for (int i = 0; i < circle.size(); i++) {
            var waiter = circle.get(i);
            var other = circle.get((i + 1) % circle.size());
            waits.waits().stream()
                    .filter(wait -> wait.session().equals(waiter) && wait.waitsFor().contains(other))
                    .findFirst()
                    .ifPresent(wait -> links.add(new Link(waiter, wait.lock(), other)));
        }
        return links;
    }

    /** Returns {@code a@1 waits for b@2 (lock ledger), and b@2 waits for c@3 (lock audit)}. */
    String describe(List<Link> links) {
        var parts = links.stream()
                .limit(MOST)
                .map(link -> viewer.session(link.waiter(), link.lock()) + " waits for "
                        + viewer.session(link.waitsFor(), link.lock()) + " (" + viewer.lock(link.lock()) + ")")
                .toList();
        int more = links.size() - parts.size();
        return String.join(", and ", parts) + (more > 0 ? ", and so on over " + more + " more" : "");
    }
}
