package dev.synod.spring.internal.partition;

import dev.synod.spring.internal.partition.PartitionRegistry.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this process is a member of a group. If the group has scheduled methods and this process schedules none
 * of them, it stays out: nobody would work on its keys. It is then a member only while the application calls a method
 * itself.
 */
final class Attendance {

    private final GroupParticipation group;

    /** For each of the group's methods, whether this process schedules it. */
    private final List<BooleanSupplier> scheduled = new ArrayList<>();

    private boolean hasScheduledMethod;
    private boolean isReady;
    private int plainCalls;

    /** Null before the context has started, and after it began to stop. */
    private @Nullable Ports ports;

    Attendance(GroupParticipation group) {
        this.group = group;
    }

    GroupParticipation group() {
        return group;
    }

    synchronized void expectSchedule() {
        hasScheduledMethod = true;
    }

    synchronized void serve(BooleanSupplier isScheduled) {
        scheduled.add(isScheduled);
    }

    synchronized void start(Ports given) {
        ports = given;
        group.start(given);
    }

    /** Called when the application is ready. */
    synchronized void join() {
        isReady = true;
        adjust();
    }

    synchronized void leave() {
        isReady = false;
        ports = null;
        group.leave();
    }

    /** Joins or leaves the group. Call it when a method is scheduled, or no longer is. */
    synchronized void adjust() {
        if (!isReady || ports == null) {
            return;
        }
        if (!hasScheduledMethod || scheduled.stream().anyMatch(BooleanSupplier::getAsBoolean)) {
            group.join();
        } else if (plainCalls == 0) {
            group.leave();
            group.start(ports); // the next call joins it again
        }
    }

    synchronized void beginPlainCall() {
        plainCalls++;
    }

    synchronized void endPlainCall() {
        plainCalls--;
        adjust();
    }
}
