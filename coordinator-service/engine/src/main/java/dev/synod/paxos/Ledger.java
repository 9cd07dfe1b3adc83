package dev.synod.paxos;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The chosen decrees in slot order, without gaps, starting after the last truncated slot.
 *
 * <p>Stored in pages that are only appended to. So {@link #from} can return a part without a copy, which other threads
 * may read, and {@link #truncate} can drop whole pages.
 */
final class Ledger {

    private static final int PAGE = 1_024;

    /** Bytes that a decree takes besides its payload. */
    private static final int OVERHEAD = 48;

    private final List<Page> pages = new ArrayList<>();

    /** The slot before the first page. */
    private long base;

    private Slot truncated = Slot.ZERO;
    private Slot last = Slot.ZERO;

    /** Of all pages. The node asks for it with each message. */
    private long bytes;

    private static final class Page {

        private final Decree[] decrees = new Decree[PAGE];
        private long bytes;

        private void put(int at, Decree decree) {
            decrees[at] = decree;
            bytes += OVERHEAD + decree.size();
        }

        private long bytesFrom(int first) {
            long from = bytes;
            for (int at = 0; at < first; at++) {
                from -= decrees[at] == null ? 0 : OVERHEAD + decrees[at].size(); // null if it is truncated
            }
            return from;
        }

        /** Returns a copy of the page without the decrees before place {@code first}. */
        private Page from(int first) {
            var rest = new Page();
            for (int at = first; at < PAGE && decrees[at] != null; at++) {
                rest.put(at, decrees[at]);
            }
            return rest;
        }
    }

    /** An immutable view of a part of the ledger. Decrees that are added later are not in it. */
    private static final class Part extends AbstractList<Decree> implements RandomAccess {

        private final Page[] pages;
        private final int from;
        private final int size;

        private Part(Page[] pages, int from, int size) {
            this.pages = pages;
            this.from = from;
            this.size = size;
        }

        @Override
        public Decree get(int place) {
            int at = from + Objects.checkIndex(place, size);
            return pages[at / PAGE].decrees[at % PAGE];
        }

        @Override
        public int size() {
            return size;
        }
    }

    /** The last truncated slot; {@link Slot#ZERO} if none is. */
    Slot truncated() {
        return truncated;
    }

    /** The last slot that holds a decree. */
    Slot last() {
        return last;
    }

    /** Returns about how many bytes the decrees after {@code through} take, which must not be truncated. */
    long bytesAfter(Slot through) {
        return through.equals(truncated) ? bytes : addUp(through);
    }

    private long addUp(Slot through) {
        int first = place(through.next());
        long after = 0;
        for (int page = first / PAGE; page < pages.size(); page++) {
            after += pages.get(page).bytesFrom(page == first / PAGE ? first % PAGE : 0);
        }
        return after;
    }

    /** Adds the next slot's decree. */
    void add(Decree decree) {
        int at = place(last.next());
        if (at == pages.size() * PAGE) {
            pages.add(new Page());
        }
        pages.getLast().put(at % PAGE, decree);
        bytes += OVERHEAD + decree.size();
        last = last.next();
    }

    /** Returns the decree of a slot that is not truncated. */
    Decree get(Slot slot) {
        if (!slot.isAbove(truncated) || slot.isAbove(last)) {
            throw new IndexOutOfBoundsException(slot + " of a ledger from " + truncated.next() + " to " + last);
        }
        int at = place(slot);
        return pages.get(at / PAGE).decrees[at % PAGE];
    }

    /** Returns the decrees from {@code first} on, which must not be truncated. Any thread may read the list. */
    List<Decree> from(Slot first) {
        if (!first.isAbove(truncated) || first.isAbove(last.next())) {
            throw new IndexOutOfBoundsException(first + " of a ledger from " + truncated.next() + " to " + last);
        }
        int page = place(first) / PAGE;
        var shown = pages.subList(Math.min(page, pages.size()), pages.size()).toArray(Page[]::new);
        return new Part(shown, place(first) % PAGE, (int) (last.number() - first.number() + 1));
    }

    /** Forgets the decrees up to {@code through}, which must hold one. */
    void truncate(Slot through) {
        int left = place(through.next());
        var old = pages.subList(0, left / PAGE);
        old.clear();
        base += left - left % PAGE;
        if (left % PAGE > 0) {
            pages.set(0, pages.getFirst().from(left % PAGE));
        }
        truncated = through;
        bytes = addUp(through);
    }

    /** Removes all decrees. The next one belongs to the slot after {@code through}. */
    void reset(Slot through) {
        pages.clear();
        bytes = 0;
        base = through.number();
        truncated = through;
        last = through;
    }

    private int place(Slot slot) {
        return Math.toIntExact(slot.number() - base - 1);
    }
}
