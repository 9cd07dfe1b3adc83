package dev.synod.simulation.client;

import dev.synod.coordination.Command;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.simulation.history.History;
import dev.synod.simulation.law.Law;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.World;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Asks every node, in calm weather, and takes nothing but success for an answer. */
public final class Probe {

    /**
     * How long the answers may take: four times as long with slow disks, which may cost a change of president, and
     * twice that where only a few slots are in flight, so that the clients' own commands make a queue of seconds.
     */
    private static final Duration TIME = Duration.ofSeconds(2);

    private static final int FEW_SLOTS = 16;
    private static final int NUMBER = 1_000;

    private final World world;
    private final Door door;
    private int open;

    public Probe(World world, History history) {
        this.world = world;
        this.door = new Door(world, history, NUMBER);
        door.losesNothing();
    }

    /** How long the answers may take, in virtual nanoseconds. */
    public long time() {
        if (world.scene().disks() == World.Disks.QUICK) {
            return TIME.toNanos();
        }
        // A node that learns gets one message's worth in each of the source's turns, and these wait for the disk.
        boolean isNarrow = world.scene().settings().getFirst().limits().inFlight() < FEW_SLOTS
                || world.scene().largestMessage() < Long.MAX_VALUE;
        return TIME.toNanos() * (isNarrow ? 8 : 4);
    }

    /** Has a command carried out by way of each node. */
    public void askEverywhere() {
        Command command = new Command.OpenSession(
                new ProcessName("probe"), Duration.ofSeconds(1), Map.of(), Optional.empty());
        for (Machine machine : world.present()) {
            Request<Outcome> request = Asking.toDo(command, Duration.ofNanos(time() / 2));
            ask(machine, request);
        }
    }

    /** Has each node tell the digest of its state. */
    public void askForDigests() {
        world.present().forEach(machine -> ask(machine, Asking.digest()));
    }

    /** Has each node tell all events that it has. */
    public void askForEvents() {
        for (TopicName topic : Crowd.topics()) {
            Looking.Page all = new Looking.Page(topic, 0, Integer.MAX_VALUE);
            world.present().forEach(machine -> ask(machine, Looking.learnedEvents(all)));
        }
    }

    private <T> void ask(Machine machine, Request<T> request) {
        open++;
        door.ask(machine, request, reply -> {
            open--;
            if (reply instanceof Reply.Told<T>(Answer.Overloaded<T> busy)) {
                ask(machine, request); // with clients that still ask; it has TIME to be done with them
                return;
            }
            if (reply instanceof Reply.Told<T>(Answer.Unknown<T> skipped) && mayGetSnapshots(machine)) {
                ask(machine, request); // what came of it stands in a snapshot: so does a client that asks again
                return;
            }
            Law.CONVERGES.check(
                    reply instanceof Reply.Told<T>(Answer.Done<T> done),
                    () -> "node " + machine.id() + " answered " + reply + " in calm weather; it stands "
                            + machine.standing());
        });
    }

    /** Whether the node learns from others, or has a disk so slow that it can fall behind their ledgers. */
    private boolean mayGetSnapshots(Machine machine) {
        boolean isVoter = machine.standing().filter(status -> status.membership().voting()).isPresent();
        return !isVoter || world.scene().disks() == World.Disks.SLOW;
    }

    public boolean isAnswered() {
        return open == 0;
    }

    @Override
    public String toString() {
        return open + " answers are open";
    }
}
