package dev.synod.service.explanation;

import dev.synod.api.Explanation;
import dev.synod.api.Explanation.Reason;
import dev.synod.api.Subject;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.HoldView;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.LockView;
import dev.synod.coordination.StampedEvent;
import dev.synod.coordination.name.LockName;
import dev.synod.node.port.SilentSession;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why a lock is not free, or that it is. */
public final class LockReasons {

    /** So many holders are named; the others are counted. */
    private static final int MOST_NAMED = 3;

    private static final List<String> ENDS = List.of("lock.released", "lock.expired", "lock.broken");

    private final LockFacts facts;
    private final LockView lock;
    private final LockName name;
    private final Viewer viewer;
    private final List<Reason> reasons = new ArrayList<>();

    private LockReasons(LockFacts facts, Viewer viewer) {
        this.facts = facts;
        lock = facts.lock();
        name = lock.name();
        this.viewer = viewer;
    }

    /**
     * Explains a lock.
     *
     * @param delayLeft how much of its lock delay is left, if one is running
     * @param silent the sessions that end soon, if this node knows them
     */
    public static Explanation explain(
            LockFacts facts, Duration delayLeft, List<SilentSession> silent, Viewer viewer) {
        var lock = new LockReasons(facts, viewer);
        var answer = lock.answer(delayLeft);
        lock.addSilent(silent);
        var circle = lock.addWaits();
        lock.addLastEnd();
        return new Explanation(Subject.Kind.lock, lock.name.text(), answer + circle, List.copyOf(lock.reasons));
    }

    private String answer(Duration delayLeft) {
        if (lock.withheld().filter(Duration::isZero).isPresent()) { // a pause between two batches of grants
            return "It is being granted to those that wait." + holders();
        }
        if (lock.withheld().isPresent()) {
            return withheld(lock.withheld().get(), delayLeft) + holders() + others();
        }
        if (lock.holders().isEmpty()) {
            return lock.waiting().isEmpty() ? free() : reserved();
        }
        return held() + others();
    }

    private String holders() {
        return lock.holders().isEmpty() ? "" : " It is held by " + named(lock.holders()) + ".";
    }

    private String others() {
        int waiting = lock.waiting().size();
        return waiting == 0 ? " Nobody waits for it." : waiting == 1 ? " 1 other waits." : " " + waiting
                + " others wait.";
    }

    // ---- nobody holds it

    private String free() {
        add("free", "Nobody holds the lock, and nobody waits for it. The next request gets it.");
        return "It is free.";
    }

    private String withheld(Duration delay, Duration left) {
        var last = facts.news().newest(List.of("lock.expired")).flatMap(LockReasons::holdOf);
        var holder = lock.holders().isEmpty() ? "its last holder" : "one holder";
        var remedy = lock.holders().isEmpty()
                ? ", or end the delay: " + Remedies.breakLock(name)
                : ". Breaking the lock would also take it from its other holders.";
        add(
                "lock-delay",
                last.map(hold -> "The session of " + holder + ", " + session(hold) + ", expired.")
                                .orElse("The session of " + holder + " expired.")
                        + " The holder asked for a lock delay of " + TimeText.lasted(delay)
                        + ", so that its last writes can arrive before anybody else gets the lock.",
                "Wait " + TimeText.lasted(left) + remedy);
        return "Nobody gets it for another " + TimeText.lasted(left) + ": its lock delay is running.";
    }

    /** A hold of several locks keeps its place in the queue of a free lock until it can have all of them. */
    private String reserved() {
        var first = lock.waiting().getFirst();
        var chain = new WaitChain(facts.waits(), viewer);
        var links = chain.from(first.session());
        add(
                "waits-for-other-locks",
                session(first) + " asked for several locks at once and gets them together. Another one is not free"
                        + (links.isEmpty() ? "." : ": " + chain.describe(links) + "."),
                "Find out why the other lock is not free.",
                links.isEmpty()
                        ? viewer.about(first.session())
                        : viewer.about(Subject.Kind.lock, links.getFirst().lock().text()));
        return "Nobody holds it, but " + session(first) + " is next in its queue, and waits for another lock too.";
    }

    // ---- somebody holds it

    private String held() {
        var first = lock.holders().getFirst();
        return switch (first.mode()) {
            case LockMode.Exclusive() -> heldBy(first);
            case LockMode.Shared() -> read();
            case LockMode.Permit(int permits) -> permitted(permits);
        };
    }

    private String heldBy(HoldView holder) {
        var state = (HoldView.State.Held) holder.state();
        if (holder.end().isPresent()) {
            return keptBy(holder, state, holder.end().get());
        }
        add(
                "held",
                session(holder) + " has held it since " + viewer.at(state.at()) + ", as hold " + holder.hold()
                        + " with fencing token " + state.token() + ".",
                "Wait until it is released, or take it from its holder: " + Remedies.breakLock(name),
                viewer.about(holder.session()));
        return session(holder) + " has held it for " + viewer.since(state.at()) + ".";
    }

    private String keptBy(HoldView holder, HoldView.State.Held state, HoldView.End end) {
        var got = session(holder) + " got it at " + viewer.at(state.at()) + ", as hold " + holder.hold()
                + " with fencing token " + state.token() + ".";
        var until = viewer.at(end.at());
        if (end.isReleased()) {
            add(
                    "kept-after-release",
                    got + " It has released it, but keeps it taken until " + until + ", as ShedLock's lockAtLeastFor"
                            + " does.",
                    "Wait until then, or free it: " + Remedies.breakLock(name));
            return session(holder) + " is done with it, and keeps it taken until " + until + ".";
        }
        boolean isOpen = facts.isHolderOpen();
        add(
                "held-until",
                got + " It has it until it releases it, or until " + until + ", as with ShedLock's lockAtMostFor."
                        + (isOpen ? "" : " Its session has ended, but its process may still be at work."),
                "Wait until then. If its process is gone, free it: " + Remedies.breakLock(name),
                viewer.about(holder.session()).filter(session -> isOpen));
        return session(holder) + " has held it for " + viewer.since(state.at()) + ", and may keep it until " + until
                + ".";
    }

    private String read() {
        int readers = lock.holders().size();
        var held = readers == 1 ? "1 reader has it" : readers + " readers have it";
        if (lock.waiting().isEmpty() || !(lock.waiting().getFirst().mode() instanceof LockMode.Exclusive)) {
            add(
                    "held-by-readers",
                    held + ": " + named(lock.holders()) + ". Other readers get it at once. A writer waits until all"
                            + " readers have released it.");
            return held + ", the first for " + viewer.since(grantedAt()) + ".";
        }
        var writer = lock.waiting().getFirst();
        add(
                "writer-waits-for-readers",
                held + ": " + named(lock.holders()) + ". " + session(writer) + " waits to write, so new readers wait"
                        + " behind it.",
                "Wait until the readers have released it, or take it from them: " + Remedies.breakLock(name),
                viewer.about(lock.holders().getFirst().session()));
        return held + ", and " + session(writer) + " waits to write.";
    }

    private String permitted(int permits) {
        int taken = lock.holders().size();
        var held = taken + " of " + TimeText.counted(permits, "permit") + (taken == 1 ? " is" : " are") + " taken";
        if (taken < permits) {
            add("permits-left", held + ": by " + named(lock.holders()) + ". The next request gets one.");
        } else {
            add(
                    "permits-used-up",
                    held + ": by " + named(lock.holders()) + ".",
                    "Wait until one is released. How many there are can change only while nobody uses the lock.",
                    viewer.about(lock.holders().getFirst().session()));
        }
        return held + ".";
    }

    private Instant grantedAt() {
        return ((HoldView.State.Held) lock.holders().getFirst().state()).at();
    }

    private String named(List<HoldView> holds) {
        var named = holds.stream().limit(MOST_NAMED).map(this::session).collect(Collectors.joining(", "));
        int more = holds.size() - MOST_NAMED;
        return more > 0 ? named + " and " + more + " more" : named;
    }

    private String session(HoldView hold) {
        return viewer.session(hold.session(), hold.lock());
    }

    private void addSilent(List<SilentSession> silent) {
        for (var session : silent) {
            lock.holders().stream()
                    .filter(holder -> holder.session().equals(session.session()) && holder.end().isEmpty())
                    .findFirst()
                    .ifPresent(holder -> add(
                            "holder-silent",
                            session(holder) + " has sent no keep-alive for " + TimeText.lasted(session.silent())
                                    + ". If none comes, its session ends in " + TimeText.lasted(session.left())
                                    + ", and it loses the lock.",
                            "Check whether its process still runs.",
                            viewer.about(holder.session())));
        }
    }

    // ---- what its holders wait for

    /** Returns what the answer must say about it; mostly nothing. */
    private String addWaits() {
        lock.holders().stream().limit(MOST_NAMED).filter(this::waitsForItself).forEach(holder -> add(
                "holder-waits-for-itself",
                session(holder) + " holds the lock and also waits for it: a lock is not reentrant. If the same thread"
                        + " does both, it waits for ever.",
                "Look for nested calls that take this lock in the application of " + session(holder) + ".",
                viewer.about(holder.session())));
        var chain = new WaitChain(facts.waits(), viewer);
        var circles = new ArrayList<>(chain.circles(name));
        if (circles.isEmpty()) {
            lock.holders().stream()
                    .limit(MOST_NAMED)
                    .map(holder -> chain.from(holder.session()))
                    .filter(links -> !links.isEmpty())
                    .forEach(links -> {
                        if (WaitChain.endsInCircle(links)) {
                            circles.add(links);
                        } else {
                            addChain(links, chain);
                        }
                    });
        }
        circles.forEach(circle -> addCircle(circle, chain));
        addQueue();
        return circles.isEmpty() ? "" : " This does not end by itself: sessions wait for each other in a circle.";
    }

    private boolean waitsForItself(HoldView holder) {
        return lock.waiting().stream().anyMatch(waiter -> waiter.session().equals(holder.session()));
    }

    private void addChain(List<WaitChain.Link> links, WaitChain chain) {
        add(
                "holder-waits",
                "Its holder waits for another lock: " + chain.describe(links) + ".",
                "Look at the last of them, which waits for nobody.",
                viewer.about(Subject.Kind.lock, links.getLast().lock().text()));
    }

    /** Adds the waits that end in a circle, before all other reasons. */
    private void addCircle(List<WaitChain.Link> links, WaitChain chain) {
        var last = links.getLast().lock();
        boolean mayRead = viewer.mayRead(Subject.Kind.lock, last.text());
        reasons.addFirst(new Reason(
                "circle-of-waits",
                chain.describe(links) + ". None of them can go on by itself.",
                Optional.of("If this lasts, take one of the locks away: " + Remedies.breakLock(mayRead ? last : name)
                        + ". To prevent it, take several locks with one request (PUT /v1/holds/{hold}), or always in"
                        + " the same order."),
                viewer.about(Subject.Kind.lock, last.text())));
    }

    private void addQueue() {
        if (!lock.waiting().isEmpty() && !lock.holders().isEmpty()) {
            var first = lock.waiting().getFirst();
            var since = facts.news().events().stream()
                    .filter(event -> event.type().equals("lock.awaited"))
                    .filter(event -> holdOf(event).filter(hold -> hold.hold().equals(first.hold())).isPresent())
                    .findFirst();
            add(
                    "queue",
                    session(first) + " gets it next"
                            + since.map(event -> ". It has waited for " + viewer.since(event.publishedAt())).orElse("")
                            + ".");
        }
    }

    // ---- how the last holder lost it

    private void addLastEnd() {
        facts.news().newest(ENDS).ifPresent(end -> holdOf(end).ifPresent(hold -> {
            var who = session(hold);
            var when = viewer.at(end.publishedAt());
            switch (ClusterNews.forcedBy(end).isPresent() ? "lock.broken" : end.type()) {
                case "lock.broken" -> add(
                        "broken",
                        ClusterNews.forcedBy(end).orElse("An operator") + " took the lock from " + who + " at " + when
                                + ".");
                case "lock.expired" -> add(
                        "holder-expired",
                        who + " lost the lock at " + when + (facts.hasTimeRunOut()
                                ? ": its end time was over before it released it."
                                : ": its session expired, because it sent no keep-alive in time."));
                default -> {
                    if (lock.holders().isEmpty()) {
                        add("released", who + " released it at " + when + ".");
                    }
                }
            }
        }));
    }

    static Optional<HoldView> holdOf(StampedEvent event) {
        return ClusterNews.change(event) instanceof EventContent.OfHold(var hold)
                ? Optional.of(hold)
                : Optional.empty();
    }

    private void add(String code, String text) {
        reasons.add(new Reason(code, text, Optional.empty(), Optional.empty()));
    }

    private void add(String code, String text, String remedy) {
        reasons.add(new Reason(code, text, Optional.of(remedy), Optional.empty()));
    }

    private void add(String code, String text, String remedy, Optional<Subject> about) {
        reasons.add(new Reason(code, text, Optional.of(remedy), about));
    }
}
