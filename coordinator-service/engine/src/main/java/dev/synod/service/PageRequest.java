package dev.synod.service;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The part of a listing that a request asks for, as its query parameters say it.
 *
 * @param prefix only names with this prefix
 * @param limit the largest number of entries
 * @param after only names after this one: the field {@code next} of the previous page
 * @param search only names that contain this text, in capital or small letters
 * @param sort an order other than by name. Such a listing has one page
 */
public record PageRequest(
        Optional<String> prefix,
        Optional<String> limit,
        Optional<String> after,
        Optional<String> search,
        Optional<String> sort) {

    private static final Pattern PART_OF_A_NAME = Pattern.compile("[A-Za-z0-9._:@-]{0,220}");
    private static final int MOST = 1_000;
    private static final int NORMAL = 100;

    /**
     * The validated parameters.
     *
     * @param search in small letters; may be empty
     */
    record Page(String prefix, String after, int limit, String search) {

        boolean matches(String name) {
            return search.isEmpty() || name.toLowerCase(Locale.ROOT).contains(search);
        }

        /** Reads the page, and looks whether there is another one. A list can have fewer entries than the limit. */
        <T> Listed<T> read(Source<T> listing, Function<T, String> name) {
            List<T> found = listing.list(prefix, after, limit);
            Optional<String> last = found.isEmpty() ? Optional.empty() : Optional.of(name.apply(found.getLast()));
            return new Listed<>(found, last.filter(next -> !listing.list(prefix, next, 1).isEmpty()));
        }
    }

    /** Returns at most {@code limit} entries with names after {@code after}, sorted by name. */
    interface Source<T> {

        List<T> list(String prefix, String after, int limit);
    }

    /**
     * A page of a listing.
     *
     * @param next the name after which the next page begins; empty if this is the last page
     */
    record Listed<T>(List<T> found, Optional<String> next) {

        <R> List<R> map(Function<T, R> body) {
            return found.stream().map(body).toList();
        }
    }

    Page read(RequestValidation fields) {
        return new Page(
                partOfAName("prefix", prefix, fields),
                partOfAName("after", after, fields),
                limit(fields, limit),
                partOfAName("search", search, fields).toLowerCase(Locale.ROOT));
    }

    private static String partOfAName(String field, Optional<String> given, RequestValidation fields) {
        if (given.isPresent() && !PART_OF_A_NAME.matcher(given.get()).matches()) {
            fields.reject(field, "must have at most 220 characters, only A-Z a-z 0-9 . _ : - @");
        }
        return given.orElse("");
    }

    static int limit(RequestValidation fields, Optional<String> limit) {
        return fields.number("limit", limit, 1)
                .filter(number -> {
                    if (number > MOST) {
                        fields.reject("limit", "must be at most " + MOST);
                    }
                    return number <= MOST;
                })
                .map(Math::toIntExact)
                .orElse(NORMAL);
    }
}
