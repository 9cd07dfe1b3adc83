package dev.synod.spec.proof;

import dev.synod.spec.proof.Meaning.Element;
import dev.synod.spec.proof.Meaning.Formula;
import dev.synod.spec.proof.Meaning.Mapping;
import dev.synod.spec.proof.Meaning.Relation;
import dev.synod.spec.proof.Meaning.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes sets and functions in first-order logic. It gives each bound variable a name of its own. */
final class Logic {

    private final Universe universe;
    private int variables;

    Logic(Universe universe) {
        this.universe = universe;
    }

    static String call(String operator, String... operands) {
        return call(operator, List.of(operands));
    }

    static String call(String operator, List<String> operands) {
        return operands.isEmpty() ? operator : "(" + operator + " " + String.join(" ", operands) + ")";
    }

    static List<String> texts(List<Element> elements) {
        return elements.stream().map(Element::text).toList();
    }

    /** The places of a tuple, or the one element. */
    static List<Element> elements(Meaning meaning) {
        return switch (meaning) {
            case Element element -> List.of(element);
            case Tuple tuple -> tuple.elements();
            default -> throw new IllegalArgumentException("a set may contain only elements, or tuples of them");
        };
    }

    /** @param quantifier {@code forall} or {@code exists} */
    String quantified(String quantifier, List<String> sorts, Function<List<Element>, String> body) {
        if (sorts.isEmpty()) {
            throw new IllegalArgumentException("the sort of the empty set is not known here");
        }
        if (universe.isFinite()) {
            return call(quantifier.equals("forall") ? "and" : "or", universe.tuples(sorts).map(body).toList());
        }
        var bound = sorts.stream().map(sort -> new Element(sort, sort + "." + ++variables)).toList();
        var list = bound.stream().map(each -> call(each.text(), each.sort())).collect(Collectors.joining(" "));
        return call(quantifier, "(" + list + ")", body.apply(bound));
    }

    String equal(Meaning left, Meaning right) {
        return switch (left) {
            case Formula a when right instanceof Formula b -> call("=", a.text(), b.text());
            case Element a when right instanceof Element b -> call("=", a.text(), b.text());
            case Tuple a when right instanceof Tuple b -> same(a.elements(), b.elements());
            case Relation a when right instanceof Relation b ->
                quantified("forall", a.sortsWith(b), each -> call("=", a.has(each), b.has(each)));
            case Mapping a when right instanceof Mapping b && a.sort().equals(b.sort()) -> quantified(
                    "forall",
                    List.of(a.sort()),
                    each -> equal(a.at().apply(each.getFirst()), b.at().apply(each.getFirst())));
            default -> throw new IllegalArgumentException("the two sides of = are of different kinds");
        };
    }

    static String same(List<Element> left, List<Element> right) {
        if (left.size() != right.size()) {
            throw new IllegalArgumentException("tuples of different lengths: " + left + ", " + right);
        }
        return call("and", IntStream.range(0, left.size())
                .mapToObj(i -> call("=", left.get(i).text(), right.get(i).text()))
                .toList());
    }

    String subset(Relation part, Relation whole) {
        return quantified("forall", part.sortsWith(whole), each -> call("=>", part.has(each), whole.has(each)));
    }

    static Meaning either(String condition, Meaning then, Meaning otherwise) {
        return switch (then) {
            case Formula a when otherwise instanceof Formula b ->
                new Formula(call("ite", condition, a.text(), b.text()));
            case Element a when otherwise instanceof Element b ->
                new Element(a.sort(), call("ite", condition, a.text(), b.text()));
            case Relation a when otherwise instanceof Relation b ->
                new Relation(a.sortsWith(b), each -> call("ite", condition, a.has(each), b.has(each)));
            case Mapping a when otherwise instanceof Mapping b && a.sort().equals(b.sort()) ->
                new Mapping(a.sort(), each -> either(condition, a.at().apply(each), b.at().apply(each)));
            default -> throw new IllegalArgumentException("the two cases are of different kinds");
        };
    }

    /** The function, but for its value at the end of the path, which is changed. */
    static Meaning except(Meaning function, List<Element> path, Function<Meaning, Meaning> change) {
        if (path.isEmpty()) {
            return change.apply(function);
        }
        var old = (Mapping) function;
        var changed = except(old.at().apply(path.getFirst()), path.subList(1, path.size()), change);
        var place = path.getFirst().text();
        return new Mapping(old.sort(), each -> either(call("=", each.text(), place), changed, old.at().apply(each)));
    }

    static Relation union(Relation a, Relation b) {
        return new Relation(a.sortsWith(b), each -> call("or", a.has(each), b.has(each)));
    }

    static Relation difference(Relation a, Relation b) {
        return new Relation(a.sortsWith(b), each -> call("and", a.has(each), call("not", b.has(each))));
    }

    static Relation product(Relation a, Relation b) {
        if (a.sorts().size() != 1 || b.sorts().size() != 1) {
            throw new IllegalArgumentException("the factors of \\X must be sets of elements");
        }
        var sorts = joined(a.sorts(), b.sorts());
        return new Relation(sorts, each -> call("and", a.has(each.subList(0, 1)), b.has(each.subList(1, 2))));
    }

    static Relation listed(List<Meaning> members) {
        return members.stream()
                .map(Logic::elements)
                .map(member -> new Relation(member.stream().map(Element::sort).toList(), each -> same(each, member)))
                .reduce(Logic::union)
                .orElse(new Relation(List.of(), each -> "false"));
    }

    static <T> List<T> joined(List<T> first, List<T> then) {
        var all = new ArrayList<>(first);
        all.addAll(then);
        return List.copyOf(all);
    }
}
