package dev.synod.coordination;

import dev.synod.coordination.Command.Waiting;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.ElectionName;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import java.time.Duration;

/** A change that a decree made. Requests wait for such changes, and the president starts timeouts for some of them. */
public sealed interface StateChange {

    /** A session was opened, possibly for one hold or candidacy alone. */
    record SessionBegan(SessionId session, Duration ttl) implements StateChange {}

    /** A session was closed or has expired. */
    record SessionOver(SessionId session) implements StateChange {}

    /** A waiting hold now has its lock, or has left the queue. */
    record HoldSettled(LockName lock, HoldName hold) implements StateChange {}

    /** A hold waits with {@link Waiting.AtMost}. After {@code limit}, the president removes it from the queue. */
    record HoldWaits(LockName lock, HoldName hold, AttemptId attempt, Duration limit) implements StateChange {}

    /** A lock delay began. It lasts until {@link Command.LiftDelay} names {@code since}, or a new delay replaces it. */
    record DelayBegan(LockName lock, Position since, Duration delay) implements StateChange {}

    /** The election has another leader, or none. */
    record LeadershipChanged(ElectionName election) implements StateChange {}

    /** A candidate has entered, changed or left an election of this group of partitions, or one has another leader. */
    record PartitionsChanged(String group) implements StateChange {}

    /** A waiting hold of several locks now has them, or has left the queues. */
    record ManySettled(HoldName hold) implements StateChange {}

    /** A hold of several locks waits, as in {@link HoldWaits}. */
    record ManyWaits(HoldName hold, AttemptId attempt, Duration limit) implements StateChange {}
    /** The topic has a new event. */
    record TopicGrew(TopicName topic) implements StateChange {}
}
