package dev.synod.simulation.client;

import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.PeerMessage.Forward;
import dev.synod.node.port.PeerMessage.Forwarded;
import dev.synod.paxos.Decree;
import dev.synod.paxos.NodeId;
import dev.synod.simulation.world.Chance;
import dev.synod.simulation.world.Machine;
import dev.synod.simulation.world.Mark;
import dev.synod.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.List;

/** In some runs, an observer passes on bytes as commands that are none. No node may end by them. */
public final class BrokenSidecar {

    /** No other node has this id. Nobody can answer it. */
    private static final NodeId SELF = new NodeId(1_000_000);

    private static final long EVERY = 500_000_000;

    /** Where the command begins: behind the level, and the id and time of the request. */
    private static final int HEAD = 29;

    private final World world;
    private final Chance chance;
    private long number;
    private boolean isRepaired;

    public BrokenSidecar(World world) {
        this.world = world;
        this.chance = world.chance(Chance.Concern.GARBAGE, 0);
    }

    public void begin() {
        if (chance.happens(0.25)) {
            next();
        }
    }

    private void next() {
        world.queue().in(chance.around(EVERY), () -> {
            if (!isRepaired) {
                world.present().forEach(this::passOn);
                next();
            }
        });
    }

    private void passOn(Machine machine) {
        machine.standing()
                .filter(status -> status.role() == NodeStatus.Role.PRESIDING)
                .ifPresent(president -> {
                    world.marks().reached(Mark.GARBAGE_PASSED_ON);
                    var command = new Forwarded(++number, new Decree.Payload(garbage()));
                    machine.received(SELF, new Forward(president.ballot(), 1, 0, List.of(command)));
                });
    }

    private byte[] garbage() {
        if (chance.happens(0.2)) {
            return new byte[] {2, 0, 0, 0, 1}; // a level that does not exist yet, and nothing behind it
        }
        var bytes = new byte[chance.below(200)];
        for (int at = 0; at < bytes.length; at++) {
            bytes[at] = (byte) chance.below(256);
        }
        if (bytes.length > HEAD + 1 && chance.happens(0.7)) { // else hardly one gets past its first bytes
            bytes[0] = 1;
            bytes[1] = 0;
            bytes[HEAD] = 1;
            bytes[HEAD + 1] = (byte) chance.below(30);
        }
        if (bytes.length >= HEAD && chance.happens(0.9)) { // the president refuses another node's request id
            ByteBuffer.wrap(bytes).putInt(1, SELF.number());
        }
        return bytes;
    }

    public void end() {
        isRepaired = true;
    }
}
