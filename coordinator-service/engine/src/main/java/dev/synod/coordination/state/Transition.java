package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.StateChange;
import dev.synod.coordination.event.TopicTable;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.state.LockEntry.LockPlace.Holder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the changes of one decree. A command first only removes things, and notes here which locks and elections
 * that affects. Then the free locks are granted and the new leaders chosen. So a decree never grants anything to a
 * session that it ends.
 */
final class Transition {

    private final Position position;
    private final Instant at;
    private final List<StateChange> changes = new ArrayList<>(4);
    private final List<ClusterEvents.Item> news = new ArrayList<>(4);
    private final Map<SessionEntry, EndReason> endings = new LinkedHashMap<>(2);
    private final List<Loss> losses = new ArrayList<>(2);
    private final Set<LockEntry> locks = new LinkedHashSet<>(2);
    private final Set<ElectionEntry> elections = new LinkedHashSet<>(2);
    /** Locks to look at again, because a hold of several locks was granted. Few decrees need it. */
    private Optional<Deque<LockEntry>> looks = Optional.empty();
    private int grants;
    private CausalContext told = CausalContext.EMPTY;
    private Optional<SessionEntry> concerned = Optional.empty();
    private Optional<String> caller = Optional.empty();
    private Optional<Force> force = Optional.empty();

    Transition(Position position, Instant at) {
        this.position = position;
        this.at = at;
    }

    Position position() {
        return position;
    }

    Instant at() {
        return at;
    }

    TopicTable.Moment moment() {
        return new TopicTable.Moment(position, at);
    }

    void tell(StateChange change) {
        changes.add(change);
    }

    /** Notes a change of the cluster itself, which is published at the end of the decree. */
    void tell(ClusterEvents.Item item) {
        news.add(item);
    }

    List<ClusterEvents.Item> news() {
        return news;
    }

    /** Sets the causal context that came with the command. A session that the command opens starts with it. */
    void hear(CausalContext context) {
        told = context;
    }

    CausalContext told() {
        return told;
    }

    /** Sets the session that the command is about. Its clock is part of the answer. */
    void concern(SessionEntry session) {
        concerned = Optional.of(session);
    }

    Optional<SessionEntry> concerned() {
        return concerned;
    }

    /** Forgets that the command has opened a session, which is the first that it told. */
    void forgetOpening() {
        changes.removeFirst();
        news.removeFirst();
        concerned = Optional.empty();
    }

    /** Sets the caller that sent the command. Sessions that the command opens belong to it. */
    void sentBy(String name) {
        caller = Optional.of(name);
    }

    Optional<String> caller() {
        return caller;
    }

    private record Force(String by, Optional<String> reason) {}

    /** Notes that a caller forces this change on others, and why. */
    void force(String by, Optional<String> reason) {
        force = Optional.of(new Force(by, reason));
    }

    boolean isForced() {
        return force.isPresent();
    }

    /** Adds the caller and the reason to an event, if the change is forced. */
    EventContent forced(EventContent content) {
        return force.<EventContent>map(by -> new EventContent.Forced(by.by(), by.reason(), content)).orElse(content);
    }

    void end(SessionEntry session, EndReason reason) {
        endings.putIfAbsent(session, reason);
    }

    /**
     * A session that has lost a lock.
     *
     * @param held how long it had the lock, by the wall clocks of the nodes that proposed the decrees
     */
    record Loss(LockEntry lock, SessionEntry by, Duration held) {}

    /**
     * Notes that a session has lost a lock. What the session knows is read after all sessions of this decree have
     * ended, because that can retire processes.
     */
    void lose(LockEntry lock, Holder holder) {
        losses.add(new Loss(lock, holder.entry().session(), Duration.between(holder.state().at(), at)));
    }

    List<Loss> losses() {
        return losses;
    }

    /** Returns how long each lock was held that is free now, or has one holder less. */
    List<Duration> held() {
        return losses.isEmpty() ? List.of() : losses.stream().map(Loss::held).toList();
    }

    void granted() {
        grants++;
    }

    /** Returns how many holds the decree has granted. */
    int grants() {
        return grants;
    }

    void touch(LockEntry lock) {
        locks.add(lock);
    }

    void touch(ElectionEntry election) {
        elections.add(election);
    }

    void lookAgain(LockEntry lock) {
        Deque<LockEntry> all = looks.orElseGet(ArrayDeque::new);
        all.add(lock);
        looks = Optional.of(all);
    }

    Optional<LockEntry> nextLook() {
        return looks.map(Deque::poll);
    }

    Map<SessionEntry, EndReason> endings() {
        return endings;
    }

    Set<LockEntry> locks() {
        return locks;
    }

    Set<ElectionEntry> elections() {
        return elections;
    }

    List<StateChange> changes() {
        return List.copyOf(changes);
    }
}
