package dev.synod.coordination.state;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.HoldName;

/**
 * Stores the names of the newest holds that a session has released, and forgets the oldest first.
 *
 * <p>It stores 64-bit fingerprints, which take 25 to 40 bytes a name, a fraction of the name itself. Two names of a
 * session have the same fingerprint once in 10^15 holds. Then every node refuses the later name as already released,
 * and the client must take another one. No lock is ever granted wrongly because of it.
 */
final class ReleasedHoldIds {

    private static final long[] NONE = {};

    /** So many are stored even if memory is scarce. They take 40 KB; 10,000 take 340 KB. */
    private static final int FEWEST = 1_024;

    private final int remembered;
    private final StateMeter meter;
    /** A ring buffer. The oldest is at {@code oldest}. */
    private long[] inOrder = NONE;

    private int oldest;
    private int size;
    /** The same fingerprints in a hash table with open addressing, at most half full. Zero is a free place. */
    private long[] table = NONE;

    ReleasedHoldIds(int remembered, StateMeter meter) {
        this.remembered = remembered;
        this.meter = meter;
    }

    /** Returns how many bytes the fingerprints take. */
    long bytes() {
        return (long) Long.BYTES * (inOrder.length + table.length);
    }

    int size() {
        return size;
    }

    void add(HoldKey hold) {
        add(fingerprint(hold));
    }

    void add(HoldName ofSeveralLocks) {
        add(fingerprint(ofSeveralLocks));
    }

    private void add(long print) {
        if (remembered == 0) {
            return;
        }
        if (size == remembered || (size == inOrder.length && size >= FEWEST && meter.isScarce())) {
            takeOut(inOrder[oldest]);
            oldest = (oldest + 1) % inOrder.length;
            size--;
        } else if (size == inOrder.length) {
            grow();
        }
        inOrder[(oldest + size) % inOrder.length] = print;
        size++;
        table[place(print)] = print;
    }

    boolean contains(HoldKey hold) {
        return contains(fingerprint(hold));
    }

    boolean contains(HoldName ofSeveralLocks) {
        return contains(fingerprint(ofSeveralLocks));
    }

    private boolean contains(long print) {
        return size > 0 && table[place(print)] != 0;
    }

    private static long fingerprint(HoldKey hold) {
        long print = new Fingerprint().add(hold.lock().text()).add(hold.hold().text()).value();
        return print == 0 ? 1 : print;
    }

    /** Uses an empty lock name, which no hold of one lock has. */
    private static long fingerprint(HoldName ofSeveralLocks) {
        long print = new Fingerprint().add("").add(ofSeveralLocks.text()).value();
        return print == 0 ? 1 : print;
    }

    private void grow() {
        meter.shrink(bytes());
        long[] before = inOrder;
        inOrder = new long[Math.min(remembered, Math.max(8, 2 * size))];
        for (int i = 0; i < size; i++) {
            inOrder[i] = before[(oldest + i) % before.length];
        }
        oldest = 0;
        table = new long[Integer.highestOneBit(inOrder.length) * 4];
        for (int i = 0; i < size; i++) {
            table[place(inOrder[i])] = inOrder[i];
        }
        meter.grow(bytes());
    }

    /** Returns the place of the fingerprint, or the free place for it. */
    private int place(long print) {
        int at = home(print);
        while (table[at] != 0 && table[at] != print) {
            at = next(at);
        }
        return at;
    }

    /** Removes a fingerprint, and moves later ones back that were only behind it because its place was taken. */
    private void takeOut(long print) {
        int free = place(print);
        for (int at = next(free); table[at] != 0; at = next(at)) {
            int home = home(table[at]);
            boolean passesFree = free <= at ? home <= free || home > at : home <= free && home > at;
            if (passesFree) {
                table[free] = table[at];
                free = at;
            }
        }
        table[free] = 0;
    }

    private int home(long print) {
        return (int) print & (table.length - 1);
    }

    private int next(int at) {
        return (at + 1) & (table.length - 1);
    }

    void write(Writer out) {
        out.number(size);
        for (int i = 0; i < size; i++) {
            out.bits(inOrder[(oldest + i) % inOrder.length]);
        }
    }

    /** Reads the names into an empty instance. */
    void read(Reader in) {
        int count = in.count();
        if (count > remembered) {
            throw Reader.malformed(count + " names used up, but at most " + remembered);
        }
        for (int i = 0; i < count; i++) {
            long print = in.bits();
            if (print == 0 || contains(print)) {
                throw Reader.malformed("a fingerprint that no name has, or a second time");
            }
            add(print);
        }
    }
}
