package dev.synod.coordination.state;

import dev.synod.api.clock.CausalContext;
import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Stores what the last holder of a lock, or the last leader of an election, knew, after the lock or election itself is
 * removed. It keeps only the newest contexts, and no empty ones.
 *
 * <p>Most locks share a few contexts. If there are too many different ones, the oldest lose their processes: all events
 * up to their Lamport time then count as known.
 */
final class ReleaseContexts<N> {

    /** How many contexts make room for a new one if the state's memory is used up. */
    private static final int FORGOTTEN_AT_ONCE = 4;

    /** How long the different contexts may be together, for each that may be remembered. */
    private static final long CHARACTERS_EACH = 40;

    private final int remembered;
    private final StateMeter meter;
    /** Those without processes are older than all others. */
    private final Map<N, CausalContext> withoutProcesses = new LinkedHashMap<>();
    private final Map<N, CausalContext> contexts = new LinkedHashMap<>();
    /** How many entries of {@link #contexts} have the same context. */
    private final Map<CausalContext, Integer> uses = new LinkedHashMap<>();
    private long characters;

    ReleaseContexts(int remembered, StateMeter meter) {
        this.remembered = remembered;
        this.meter = meter;
    }

    /**
     * Stores the context, which the meter has counted with the lock or election. If the state's memory is used up,
     * older ones make room: a release cannot be refused.
     */
    void remember(N name, CausalContext context) {
        if (context.isEmpty()) {
            return;
        }
        put(name, context);
        meter.grow(EntrySizes.left(name.toString()));
        forgetOldest(count() > remembered ? 1 : 0);
        forgetOldest(meter.isFull() ? FORGOTTEN_AT_ONCE : 0);
        while (characters > CHARACTERS_EACH * remembered) {
            N oldest = contexts.keySet().iterator().next();
            CausalContext known = remove(oldest);
            withoutProcesses.put(oldest, meter.replace(known, known.withoutProcesses()));
        }
    }

    private void put(N name, CausalContext context) {
        contexts.put(name, context);
        if (uses.merge(context, 1, Integer::sum) == 1) {
            characters += context.vector().length();
        }
    }

    private void forgetOldest(int most) {
        for (int i = 0; i < most; i++) {
            forgetOldest();
        }
    }

    /** Returns false if there is none. */
    boolean forgetOldest() {
        var oldest = withoutProcesses.isEmpty() ? contexts : withoutProcesses;
        if (oldest.isEmpty()) {
            return false;
        }
        meter.remove(take(oldest.keySet().iterator().next()));
        return true;
    }

    int count() {
        return contexts.size() + withoutProcesses.size();
    }

    /** Removes and returns the context of a lock or election that is stored again. The meter goes on counting it. */
    CausalContext take(N name) {
        CausalContext context = contexts.containsKey(name) ? remove(name) : withoutProcesses.remove(name);
        if (context == null) {
            return CausalContext.EMPTY;
        }
        meter.shrink(EntrySizes.left(name.toString()));
        return context;
    }

    private CausalContext remove(N name) {
        CausalContext context = Objects.requireNonNull(contexts.remove(name));
        if (uses.computeIfPresent(context, (same, count) -> count == 1 ? null : count - 1) == null) {
            characters -= context.vector().length();
        }
        return context;
    }

    /** Returns all contexts, oldest first. */
    Map<N, CausalContext> all() {
        var all = new LinkedHashMap<>(withoutProcesses);
        all.putAll(contexts);
        return all;
    }

    void write(Writer out, Function<N, String> text) {
        write(withoutProcesses, out, text);
        write(contexts, out, text);
    }

    private static <N> void write(Map<N, CausalContext> contexts, Writer out, Function<N, String> text) {
        out.number(contexts.size());
        contexts.forEach((name, context) -> Parts.writeShared(context, out.text(text.apply(name))));
    }

    /** Reads the contexts into an empty instance. */
    void read(Reader in, Function<Reader, N> name) {
        read(in, name, withoutProcesses::put);
        read(in, name, this::put);
        boolean isFull = count() > remembered || characters > CHARACTERS_EACH * remembered;
        if (isFull || withoutProcesses.keySet().stream().anyMatch(contexts::containsKey)) {
            throw Reader.malformed("too many contexts left behind, or one twice");
        }
    }

    private void read(Reader in, Function<Reader, N> name, BiConsumer<N, CausalContext> put) {
        int count = in.count();
        Set<N> names = new LinkedHashSet<>();
        for (int i = 0; i < count; i++) {
            N key = name.apply(in);
            CausalContext context = Parts.sharedContext(in);
            if (context.isEmpty() || !names.add(key)) {
                throw Reader.malformed("an empty context left behind, or one twice, at " + key);
            }
            put.accept(key, meter.store(context));
            meter.grow(EntrySizes.left(key.toString()));
        }
    }
}
