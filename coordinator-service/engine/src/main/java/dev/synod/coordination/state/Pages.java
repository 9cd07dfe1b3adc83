package dev.synod.coordination.state;

import dev.synod.coordination.JobMarks;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Returns listings by name, one page at a time. */
final class Pages {

    /** The most holds and candidates that a page has in all its entries. The node's event loop creates each page. */
    private static final int MOST_PARTS = 10_000;

    private Pages() {}

    /**
     * Returns the first entries whose names begin with {@code prefix} and come after {@code after}: {@code limit} of
     * them, or fewer if these have many parts, but at least one if there is one.
     *
     * @param parts how many parts an entry has; without any, it is not listed
     */
    static <T> List<T> page(NavigableMap<String, T> byName, Range range, ToIntFunction<T> parts) {
        var page = new ArrayList<T>();
        int listed = 0;
        for (var entry : rest(byName, range).entrySet()) {
            if (page.size() >= range.limit()
                    || listed >= MOST_PARTS
                    || !entry.getKey().startsWith(range.prefix())) {
                break;
            }
            int more = parts.applyAsInt(entry.getValue());
            if (more > 0) {
                page.add(entry.getValue());
                listed += more;
            }
        }
        return page;
    }

    /** Returns the names of such a page of jobs, whose entries have one part each. */
    static Stream<String> names(NavigableMap<String, ?> byName, Range range) {
        return rest(byName, range).keySet().stream()
                .takeWhile(name -> name.startsWith(range.prefix()))
                .filter(name -> !JobMarks.isMark(name))
                .limit(Math.min(range.limit(), MOST_PARTS));
    }

    private static <T> NavigableMap<String, T> rest(NavigableMap<String, T> byName, Range range) {
        boolean fromPrefix = range.prefix().compareTo(range.after()) > 0;
        return fromPrefix ? byName.tailMap(range.prefix(), true) : byName.tailMap(range.after(), false);
    }

    /** Returns the entries that match, and the last one, after which the next page begins. */
    static <T> List<T> matching(List<T> page, Predicate<T> matches) {
        return IntStream.range(0, page.size())
                .filter(i -> i == page.size() - 1 || matches.test(page.get(i)))
                .mapToObj(page::get)
                .toList();
    }

    /** The requested part of a listing. The empty text comes before every name. */
    record Range(String prefix, String after, int limit) {}
}
