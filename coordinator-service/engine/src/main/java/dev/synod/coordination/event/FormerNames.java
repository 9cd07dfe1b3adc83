package dev.synod.coordination.event;

import dev.synod.coordination.StateMeter;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Stores what must remain of deleted topics, or of deleted jobs: the name, and the highest mark that was reached under
 * it. If the name is used again, it continues above that mark.
 *
 * <p>If there are too many names, or memory is short, the one with the lowest mark is forgotten. Its mark then holds
 * for all names that are not stored. A single very high mark therefore affects no other name.
 * A caller may spare the names up to some mark.
 *
 * <p>Spec: {@code Runs.tla}, {@code GiveUp}.
 *
 * @param <M> the last sequence of a topic, or the newest firing of a job
 */
public final class FormerNames<M extends Comparable<M>> {

    /** The memory of a name with its mark, without the text. */
    private static final int NAME = 190;

    private final int remembered;
    private final StateMeter meter;
    private final NavigableMap<String, M> marks = new TreeMap<>();
    private final NavigableSet<Former<M>> lowestFirst = new TreeSet<>(
            Comparator.comparing((Former<M> former) -> former.mark()).thenComparing(former -> former.name()));

    /** The mark of all names that are not stored; empty if none was ever forgotten. */
    private Optional<M> bar = Optional.empty();

    private record Former<M>(M mark, String name) {}

    /** Creates an empty instance that stores at most {@code remembered} names. */
    public FormerNames(int remembered, StateMeter meter) {
        this.remembered = remembered;
        this.meter = meter;
    }

    /** Stores the mark of a topic or job that is deleted. */
    public void remember(String name, M mark) {
        remember(name, mark, Optional.empty());
    }

    /** The same, but a name whose mark is not above {@code spared} is forgotten only if all names have such a mark. */
    public void remember(String name, M mark, Optional<M> spared) {
        take(name);
        put(name, mark);
        if (marks.size() > remembered) {
            forget(lowestAbove(spared).orElseGet(lowestFirst::first));
        }
    }

    /** Forgets the name with the lowest mark, unless that is above {@code highest}. Returns whether it did. */
    public boolean forgetLowest(M highest) {
        return forgetLowest(Optional.empty(), highest);
    }

    /** The same among the names whose marks are above {@code spared}. */
    public boolean forgetLowest(Optional<M> spared, M highest) {
        var lowest = lowestAbove(spared).filter(former -> former.mark().compareTo(highest) <= 0);
        lowest.ifPresent(this::forget);
        return lowest.isPresent();
    }

    private Optional<Former<M>> lowestAbove(Optional<M> spared) {
        var above = spared.map(mark -> lowestFirst.tailSet(lastWith(mark), false)).orElse(lowestFirst);
        return above.isEmpty() ? Optional.empty() : Optional.of(above.first());
    }

    /** Sorts after all names with this mark. */
    private Former<M> lastWith(M mark) {
        return new Former<>(mark, String.valueOf(Character.MAX_VALUE));
    }

    /** Returns whether at least so many stored names have a mark that is not above this one. */
    public boolean hasUpTo(M mark, int count) {
        return marks.size() >= count && lowestFirst.headSet(lastWith(mark)).size() >= count;
    }

    /** Returns whether this name itself is stored with this mark. */
    public boolean has(String name, M mark) {
        return mark.equals(marks.get(name));
    }

    private void forget(Former<M> lowest) {
        take(lowest.name());
        bar = bar.filter(higher -> higher.compareTo(lowest.mark()) > 0).or(() -> Optional.of(lowest.mark()));
    }

    /** Returns the mark of all names that are not stored; empty if none was ever forgotten. */
    public Optional<M> bar() {
        return bar;
    }

    public int count() {
        return marks.size();
    }

    /** Returns how many stored names have a higher mark than this, but at most {@code most}. */
    public int countAbove(M mark, int most) {
        int count = 0;
        var highest = lowestFirst.descendingIterator();
        while (count < most && highest.hasNext() && highest.next().mark().compareTo(mark) > 0) {
            count++;
        }
        return count;
    }

    private void put(String name, M mark) {
        marks.put(name, mark);
        lowestFirst.add(new Former<>(mark, name));
        meter.grow(size(name));
    }

    /** Returns the mark above which a topic or job of this name continues; empty if it can begin anywhere. */
    public Optional<M> of(String name) {
        return Optional.ofNullable(marks.get(name)).or(() -> bar);
    }

    /** As {@link #of}, and forgets the name, because it is in use again. */
    public Optional<M> take(String name) {
        Optional<M> mark = of(name);
        M own = marks.remove(name);
        if (own != null) {
            lowestFirst.remove(new Former<>(own, name));
            meter.shrink(size(name));
        }
        return mark;
    }

    private static long size(String name) {
        return NAME + StateMeter.sizeOfName(name);
    }

    /** Returns about how many bytes they take. */
    public long bytes() {
        return marks.keySet().stream().mapToLong(FormerNames::size).sum();
    }

    public void write(Writer out, BiConsumer<Writer, M> mark) {
        out.optional(bar, mark).number(marks.size());
        marks.forEach((name, reached) -> mark.accept(out.text(name), reached));
    }

    /** Reads the names into an empty instance. */
    public void read(Reader in, Function<Reader, M> mark) {
        bar = in.optional(mark);
        int count = in.count();
        if (count > remembered) {
            throw Reader.malformed(count + " former names, but at most " + remembered);
        }
        for (int i = 0; i < count; i++) {
            String name = in.name();
            if (!marks.isEmpty() && marks.lastKey().compareTo(name) >= 0) {
                throw Reader.malformed("former name " + name + " is not in the order of names");
            }
            put(name, mark.apply(in));
        }
    }
}
