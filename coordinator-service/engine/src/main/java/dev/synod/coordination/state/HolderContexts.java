package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.state.LockEntry.LockPlace.Holder;
import java.util.List;

/**
 * Keeps the context of its grant for each holder that shares its lock. The lock's own context grows when another holder
 * releases it, but this holder does not happen after that release. An exclusive holder needs no context of its own.
 */
final class HolderContexts {

    private final StateMeter meter;
    private int count;

    HolderContexts(StateMeter meter) {
        this.meter = meter;
    }

    void granted(LockEntry lock, HoldEntry entry) {
        if (shares(entry)) {
            keep(lock, entry, lock.left());
        }
    }

    private void keep(LockEntry lock, HoldEntry entry, CausalContext context) {
        lock.fixContext(entry.key().hold(), meter.store(context));
        count++;
    }

    void removed(Holder holder) {
        holder.context().ifPresent(context -> {
            meter.remove(context);
            count--;
        });
    }

    /** Whether no holder has a context of its own. Then nothing is written. */
    boolean isEmpty() {
        return count == 0;
    }

    void write(Iterable<LockEntry> locks, Writer out) {
        if (!isEmpty()) {
            locks.forEach(lock -> sharing(lock).forEach(holder ->
                    out.optional(holder.context(), (to, context) -> Parts.writeShared(context, to))));
        }
    }

    /** Reads what was written while this was not empty. */
    void read(Iterable<LockEntry> locks, Reader in) {
        locks.forEach(lock -> sharing(lock).forEach(holder ->
                in.optional(Parts::sharedContext).ifPresent(context -> keep(lock, holder.entry(), context))));
        if (isEmpty()) {
            throw Reader.malformed("no holder with a context of its own");
        }
    }

    private static List<Holder> sharing(LockEntry lock) {
        return lock.holders().stream().filter(holder -> shares(holder.entry())).toList();
    }

    private static boolean shares(HoldEntry entry) {
        return !(entry.mode() instanceof LockMode.Exclusive);
    }
}
