package dev.synod.simulation.world;

import dev.synod.node.port.Coordinator;
import dev.synod.paxos.NodeId;
import java.util.Optional;

/** A process that clients ask: a node of a cluster, or a replica of a log in a database. */
public interface Host {

    NodeId id();

    /** Where clients ask; empty while it is down. The caller must {@link #wake} it. */
    Optional<Coordinator> door();

    /** Takes a turn as soon as it can. */
    void wake();

    int lives();

    boolean isUp();

    /** Has {@code mourner} told when the present life ends. */
    void whenDead(Runnable mourner);

    long pausedUntil();

    /** When it goes on, where it stands still: it is paused, or waits for its disk. */
    long standsUntil();

    /** How long it has stood still for its disk, in all. */
    long stoodStill();
}
