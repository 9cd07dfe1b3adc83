package dev.synod.spec.proof;

import static dev.synod.spec.proof.Logic.call;

import dev.synod.spec.proof.Meaning.Element;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How many elements the sorts have. A proof is about sorts of any size. An example needs only one size, and Z3 finds it
 * much sooner if it is told one.
 *
 * @param sizes empty for sorts of any size
 */
record Universe(Map<String, Integer> sizes) {

    static final Universe ANY = new Universe(Map.of());

    private static final String TOTAL_ORDER =
            """
            (assert (forall ((x S) (y S)) (or (S.le x y) (S.le y x))))
            (assert (forall ((x S) (y S)) (=> (and (S.le x y) (S.le y x)) (= x y))))
            (assert (forall ((x S) (y S) (z S)) (=> (and (S.le x y) (S.le y z)) (S.le x z))))""";

    boolean isFinite() {
        return !sizes.isEmpty();
    }

    /** The declaration of a sort. */
    String sort(String sort) {
        return isFinite()
                ? call("declare-datatype", sort, "((" + String.join(") (", Logic.texts(elements(sort))) + "))")
                : call("declare-sort", sort, "0");
    }

    /** The declaration of its order. */
    String order(String sort) {
        var declaration = "(declare-fun S.le (S S) Bool)\n".replace("S", sort);
        if (!isFinite()) {
            return declaration + TOTAL_ORDER.replace("S", sort);
        }
        var all = elements(sort);
        return tuples(List.of(sort, sort))
                .map(pair -> call("assert", call(
                        "=",
                        call(sort + ".le", Logic.texts(pair)),
                        String.valueOf(all.indexOf(pair.getFirst()) <= all.indexOf(pair.getLast())))))
                .collect(Collectors.joining("\n", declaration, ""));
    }

    /** All tuples with these sorts. */
    Stream<List<Element>> tuples(List<String> sorts) {
        if (sorts.isEmpty()) {
            return Stream.of(List.of());
        }
        var others = sorts.subList(1, sorts.size());
        return elements(sorts.getFirst()).stream()
                .flatMap(first -> tuples(others).map(rest -> Logic.joined(List.of(first), rest)));
    }

    private List<Element> elements(String sort) {
        int size = Objects.requireNonNull(sizes.get(sort), () -> "no size is given for " + sort);
        return IntStream.rangeClosed(1, size).mapToObj(i -> new Element(sort, sort + i)).toList();
    }
}
