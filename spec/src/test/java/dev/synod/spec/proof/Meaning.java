package dev.synod.spec.proof;

import java.util.List;
import java.util.function.Function;

/** What an expression of TLA+ stands for, in terms of SMT-LIB, the language of Z3. */
sealed interface Meaning {

    /** True or false. */
    record Formula(String text) implements Meaning {}

    /** An element of a sort: of one of the sets that a model takes as given, such as {@code Node}. */
    record Element(String sort, String text) implements Meaning {}

    record Tuple(List<Element> elements) implements Meaning {}

    /**
     * A set of elements, or of tuples of them.
     *
     * @param sorts the sort of each place of the tuples; none for the empty set, which fits all
     * @param contains the formula that says whether it contains these
     */
    record Relation(List<String> sorts, Function<List<Element>, String> contains) implements Meaning {

        String has(List<Element> elements) {
            if (!sorts.isEmpty() && !sorts.equals(elements.stream().map(Element::sort).toList())) {
                throw new IllegalArgumentException("a set of " + sorts + " cannot contain " + elements);
            }
            return contains.apply(elements);
        }

        /** The sorts of a set that is made of this and the other. */
        List<String> sortsWith(Relation other) {
            return sorts.isEmpty() ? other.sorts : sorts;
        }
    }

    /** A function on a whole sort. */
    record Mapping(String sort, Function<Element, Meaning> at) implements Meaning {}
}
