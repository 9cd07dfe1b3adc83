package dev.synod.coordination;

import dev.synod.api.clock.CausalContext;
import dev.synod.api.clock.VectorClock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures the replicated state: how much memory its entries take together, and how much work the current decree does.
 *
 * <p>The memory is an estimate from the entries' contents, so that it is the same on every node. It is between the real
 * size on the heap and one and a half times that. It can be more if texts take more in a snapshot, or if events share
 * them.
 */
public final class StateMeter {

    /** The limit of a new state, in bytes. A voter with 256 MB of heap can hold such a state twice. */
    public static final long STANDARD = 64L << 20;

    /** The smallest limit that voters agree on, in bytes. No voter runs with so little heap that it needs less. */
    public static final long LEAST = 4L << 20;

    /**
     * The largest limit, in bytes. A written state takes at most one and a half times the memory that this class
     * counts, so it stays below 2 GiB. Arrays, and the lengths in snapshots, cannot be larger.
     */
    public static final long MOST = 1L << 30;

    /** The memory of the counter for one context. */
    private static final int CONTEXT = 160;

    /** The memory of the counter for one name in vectors. */
    private static final int NAME = 64;

    /** Memory is scarce if events cannot get so many percent of their limit. */
    private static final int SCARCE = 50;

    /** Unread events may take one in so many bytes of the limit. */
    private static final int SHARES_OF_UNREAD = 4;

    private final LongSupplier publishers;
    /** Each distinct causal context is stored and counted once. */
    private final Map<CausalContext, Shared> contexts = new LinkedHashMap<>();
    /** How many stored vectors have each process. They share its name, and keep it after the process is retired. */
    private final Map<String, int[]> names = new LinkedHashMap<>();

    private long nameBytes;
    private long limit = STANDARD;
    private long used;
    private long spare;
    private long keys;
    private long unread;
    private int steps;
    private Rules rules = Rules.LEVEL_11;

    /** @param publishers how many bytes the processes take that have published */
    public StateMeter(LongSupplier publishers) {
        this.publishers = publishers;
    }

    /**
     * The memory that the state takes, in bytes.
     *
     * @param limit beyond this, nothing is added to the state
     * @param spare the part of {@code used} that keeps no new event out: old events and idempotency keys, which give
     *     way, and unread events within their share
     */
    public record Memory(long used, long limit, long spare) {

        /** Beyond this, no event is added: half of the memory is kept for everything else. */
        public long limitOfEvents() {
            return limit / 2;
        }

        /** The percentage of {@link #limitOfEvents} that new events cannot get, even if all old ones make room. */
        public long percentDeniedToEvents() {
            return 100 * (used - spare) / Math.max(1, limitOfEvents());
        }
    }

    public Memory memory() {
        return new Memory(used + publishers.getAsLong() + nameBytes(), limit, spare + keys + unreadInShare());
    }

    /** Returns how many bytes are counted for the names in all stored vectors. */
    public long nameBytes() {
        return nameBytes;
    }

    /** Notes that one more vector is stored. */
    public void storeNames(VectorClock vector) {
        vector.forEach((process, count) -> {
            int[] uses = names.get(process);
            if (uses != null) {
                uses[0]++;
            } else {
                names.put(process, new int[] {1});
                nameBytes += NAME + sizeOfName(process);
            }
        });
    }

    /** Notes that a vector is no longer stored. */
    public void removeNames(VectorClock vector) {
        vector.forEach((process, count) -> {
            int[] uses = names.get(process);
            if (uses == null || --uses[0] == 0) {
                names.remove(process);
                nameBytes -= NAME + sizeOfName(process);
            }
        });
    }

    /** Notes by how many bytes the old events have grown that can make room for new ones; negative if shrunk. */
    public void addSpare(long bytes) {
        spare += bytes;
    }

    /** Returns how many bytes old events take that can make room for new ones. */
    public long spareEvents() {
        return spare;
    }

    /** Notes that idempotency keys were added that can make room for new events; negative if removed. */
    public void addKeys(long bytes) {
        keys += bytes;
        used += bytes;
    }

    /** Returns how many bytes those keys take. */
    public long keys() {
        return keys;
    }

    /** Notes by how many bytes the events have grown that cursors hold; negative if shrunk. */
    public void addUnread(long bytes) {
        unread += bytes;
    }

    /** Returns how many bytes the events take that cursors hold. */
    public long unread() {
        return unread;
    }

    /** Returns how many bytes the unread events of all topics may take. */
    public long shareOfUnread() {
        return limit / SHARES_OF_UNREAD;
    }

    private long unreadInShare() {
        return Math.min(unread, shareOfUnread());
    }

    public long limit() {
        return limit;
    }

    /** Sets the limit in bytes. It can be lower than what is used: then the state cannot grow until it is smaller. */
    public void limit(long bytes) {
        limit = bytes;
    }

    /** Notes that an entry was added. */
    public void grow(long bytes) {
        used += bytes;
    }

    /** Notes that an entry was removed. */
    public void shrink(long bytes) {
        used -= bytes;
    }

    /** Notes that an entry has the context {@code after} instead of {@code before}. Returns as {@link #store}. */
    @SuppressWarnings("ReferenceEquality") // only saves time: equal contexts are counted as one
    public CausalContext replace(CausalContext before, CausalContext after) {
        if (before == after) {
            return before;
        }
        CausalContext shared = store(after);
        remove(before);
        return shared;
    }

    /**
     * Notes that one more entry has this context. Returns the equal context that the entry must keep: all copies would
     * be counted as one.
     */
    public CausalContext store(CausalContext context) {
        if (context.isEmpty()) {
            return context;
        }
        Shared shared = contexts.computeIfAbsent(context, Shared::new);
        if (shared.uses++ == 0) {
            grow(sizeOf(context));
            storeNames(context.vector());
        }
        return shared.context;
    }

    /** Notes that an entry with this context was removed. */
    public void remove(CausalContext context) {
        if (!context.isEmpty()
                && contexts.computeIfPresent(context, (same, shared) -> --shared.uses == 0 ? null : shared) == null) {
            shrink(sizeOf(context));
            removeNames(context.vector());
        }
    }

    /** A context, and how many entries have it. */
    private static final class Shared {

        private final CausalContext context;
        private int uses;

        Shared(CausalContext context) {
            this.context = context;
        }
    }

    /** Returns about how many bytes a context takes. */
    public static long sizeOf(CausalContext context) {
        return CONTEXT + 16L * context.vector().size();
    }

    /** Returns whether the limit is exceeded. */
    public boolean isFull() {
        return memory().used() > limit;
    }

    /** Sets the rules of the command that is applied next. */
    public void follow(Rules ofCommand) {
        rules = ofCommand;
    }

    /** Returns the rules of the command that is being applied. */
    public Rules rules() {
        return rules;
    }

    /** Returns whether a command that cannot be refused must do without so many more bytes. */
    public boolean withholds(long bytes) {
        return memory().used() + bytes > limit;
    }

    /** Returns whether entries must stop growing that would otherwise keep events out. */
    public boolean isScarce() {
        return memory().percentDeniedToEvents() >= SCARCE;
    }

    /** Returns the refusal of a command that would add entries of this size; empty if there is enough memory. */
    public Optional<Outcome> refusal(long bytes) {
        return refusal(bytes, limit, "");
    }

    /** As {@link #refusal(long)}, for events: half of the memory is kept for everything else. */
    public Optional<Outcome> refusalOfEvents(long bytes) {
        return refusal(
                bytes,
                memory().limitOfEvents() + unreadInShare(),
                " Events may use only half of the state's limit, and each topic keeps its newest event"
                        + (rules.includes(Rules.LEVEL_13) ? " if it has a cursor." : "."));
    }

    /** Returns whether events of this size cannot be added. A stuck listener must not keep other topics' events out. */
    public boolean lacksRoomForEvents(long bytes) {
        return isFullForEvents(bytes - unreadInShare());
    }

    /** Returns whether something should give way to events of this size. */
    public boolean isFullForEvents(long bytes) {
        var memory = memory();
        return memory.used() + bytes > memory.limitOfEvents();
    }

    private Optional<Outcome> refusal(long bytes, long most, String why) {
        long before = memory().used();
        return before + bytes > most
                ? Optional.of(new Outcome.QuotaReached("The replicated state uses " + before + " bytes. This request"
                        + " needs " + bytes + " more, and may fill it to " + most + " bytes." + why + " Released locks,"
                        + " closed sessions, withdrawn candidates, resumed jobs, and deleted jobs, topics and cursors"
                        + " free memory."))
                : Optional.empty();
    }

    /** Notes elementary steps: an entry that is added, removed, granted or looked at. Each takes about 1 µs or less. */
    public void work(int more) {
        steps += more;
    }

    /** Returns the steps since the last {@link #begin}. */
    public int steps() {
        return steps;
    }

    /** Begins to count the steps of the next decree. */
    public void begin() {
        steps = 0;
    }

    /** Returns about how many bytes a name takes, which has only ASCII characters. */
    public static long sizeOfName(String name) {
        return 40 + ((name.length() + 7) & ~7L);
    }
}
