package dev.synod.service;

import dev.synod.coordination.state.CoordinationState;
import dev.synod.node.port.Answer;
import dev.synod.service.PageRequest.Listed;
import dev.synod.service.PageRequest.Page;
import dev.synod.service.RequestContext.Consistency;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A listing of entries by name, which can also be searched, and sorted in another order.
 *
 * @param in returns what a state has to list. It may leave out entries that do not match a search, except the last one
 *     of each list
 * @param orders the other orders, by the value of the parameter {@code sort}
 */
record Listing<T>(
        BiFunction<CoordinationState, Predicate<String>, PageRequest.Source<T>> in,
        Function<T, String> name,
        Map<String, Comparator<T>> orders) {

    /** How many entries one read takes for a search. The node's event loop creates them. */
    private static final int AT_ONCE = 10_000;

    private static final String BY_NAME = "name";

    /** Answers a request for one page. {@code body} converts the page. */
    <B> Result<B> answer(PageRequest asked, NodeClient node, RequestContext request, Function<Listed<T>, B> body) {
        var fields = new RequestValidation();
        var page = asked.read(fields);
        var order = asked.sort().flatMap(sort -> fields.read("sort", sort, this::order)).flatMap(Function.identity());
        if (order.isPresent() && asked.after().isPresent()) {
            fields.reject("after", "is allowed only with sort=" + BY_NAME);
        }
        var consistency = request.consistency(fields);
        fields.check();
        if (page.search().isEmpty() && order.isEmpty()) {
            return node.show(
                    consistency,
                    state -> page.read(in.apply(state, page::matches), name),
                    (listed, position) -> new Result.Ok<>(body.apply(listed), position),
                    request);
        }
        var matches = new Matches(page, order);
        var end = search(matches, consistency, node, request);
        return node.result(end, request, (last, position) -> new Result.Ok<>(body.apply(matches.listed()), position));
    }

    private Optional<Comparator<T>> order(String sort) {
        if (!sort.equals(BY_NAME) && !orders.containsKey(sort)) {
            throw new IllegalArgumentException("must be " + BY_NAME + " or "
                    + String.join(" or ", orders.keySet().stream().sorted().toList()));
        }
        return Optional.ofNullable(orders.get(sort));
    }

    /**
     * Looks through the listing in parts, so that the event loop is never busy for long. Each part is at least as new
     * as the one before.
     *
     * @return the answer to the last read
     */
    private Answer<List<T>> search(Matches matches, Consistency first, NodeClient node, RequestContext request) {
        var consistency = first;
        var page = matches.page;
        String after = page.after();
        while (true) {
            String from = after;
            var part = node.read(
                    consistency, state -> in.apply(state, page::matches).list(page.prefix(), from, AT_ONCE), request);
            if (!(part instanceof Answer.Done<List<T>> done)
                    || done.value().isEmpty()
                    || !matches.add(done.value())) {
                return part;
            }
            after = name.apply(done.value().getLast());
            consistency = Consistency.LOCAL;
        }
    }

    /** The entries that match so far. */
    private final class Matches {

        private final Page page;
        private final Optional<Comparator<T>> order;
        private final List<T> found = new ArrayList<>();

        private Matches(Page page, Optional<Comparator<T>> order) {
            this.page = page;
            this.order = order;
        }

        /** Adds those of a part that match. Returns whether later parts can matter. */
        private boolean add(List<T> part) {
            part.stream().filter(entry -> page.matches(name.apply(entry))).forEach(found::add);
            order.ifPresent(wanted -> {
                found.sort(wanted);
                found.subList(Math.min(page.limit(), found.size()), found.size()).clear();
            });
            return order.isPresent() || found.size() <= page.limit();
        }

        private Listed<T> listed() {
            return found.size() <= page.limit()
                    ? new Listed<>(found, Optional.empty())
                    : new Listed<>(
                            found.subList(0, page.limit()), Optional.of(name.apply(found.get(page.limit() - 1))));
        }
    }
}
