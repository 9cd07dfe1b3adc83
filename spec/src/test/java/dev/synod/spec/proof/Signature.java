package dev.synod.spec.proof;

import static dev.synod.spec.proof.Logic.call;
import static dev.synod.spec.proof.Logic.joined;
import static dev.synod.spec.proof.Logic.texts;
import static dev.synod.spec.proof.Syntax.operands;
import static dev.synod.spec.proof.Syntax.operator;

import dev.synod.spec.proof.Meaning.Element;
import dev.synod.spec.proof.Meaning.Mapping;
import dev.synod.spec.proof.Meaning.Relation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;

/**
 * The constants and variables of a model, as its definitions {@code Constants} and {@code TypeOK} declare them. A
 * constant is a sort if they say nothing of it, or only that it consists of numbers or of sets.
 */
final class Signature {

    private final SortedSet<String> sorts = new TreeSet<>();
    private final SortedSet<String> ordered = new TreeSet<>();
    private final List<String> symbols = new ArrayList<>();
    private final Map<String, Meaning> now = new HashMap<>();
    private final Map<String, Meaning> next = new HashMap<>();
    /** For a sort whose elements are sets, the sort of their members. */
    private final Map<String, String> members = new HashMap<>();

    Signature(ModuleNode module) {
        var constants = Syntax.conjuncts(Syntax.definition(module, "Constants").getBody());
        Arrays.stream(module.getConstantDecls()).forEach(constant -> sorts.add(constant.getName().toString()));
        constants.stream().filter(line -> !describesSort(line)).forEach(line -> sorts.remove(subject(line)));
        sorts.forEach(sort -> now.put(sort, new Relation(List.of(sort), each -> "true")));
        for (var line : constants) {
            if (describesSort(line)) {
                describe(subject(line), operands(line).getLast());
            } else {
                now.put(subject(line), declare(subject(line), line));
            }
        }
        next.putAll(now);
        for (var line : Syntax.conjuncts(Syntax.definition(module, "TypeOK").getBody())) {
            now.put(subject(line), declare(subject(line), line));
            next.put(subject(line), declare(subject(line) + ".next", line));
        }
    }

    List<String> declarations(Universe universe) {
        var types = joined(sorts.stream().map(universe::sort).toList(), ordered.stream().map(universe::order).toList());
        return joined(types, symbols);
    }

    Optional<Meaning> before(String name) {
        return Optional.ofNullable(now.get(name));
    }

    Optional<Meaning> after(String name) {
        return Optional.ofNullable(next.get(name));
    }

    /** The members of an element, if it is a set. */
    Optional<Relation> membersOf(Element set) {
        return Optional.ofNullable(members.get(set.sort()))
                .map(sort -> new Relation(
                        List.of(sort), each -> call(set.sort() + ".has", set.text(), each.getFirst().text())));
    }

    private static String subject(SemanticNode line) {
        if (operator(line).equals("$BoundedForall")) {
            return subject(operands(line).getFirst());
        }
        if (!List.of("\\in", "\\subseteq").contains(operator(line))) {
            throw Syntax.refusal(line, "a declaration is a name, then \\in or \\subseteq, then a type");
        }
        return operator(operands(line).getFirst());
    }

    private static boolean describesSort(SemanticNode line) {
        return operator(line).equals("\\subseteq")
                && List.of("Nat", "SUBSET").contains(operator(operands(line).getLast()));
    }

    private void describe(String sort, SemanticNode whole) {
        if (operator(whole).equals("Nat")) {
            ordered.add(sort);
        } else {
            var member = sort(operands(whole).getFirst());
            members.put(sort, member);
            symbol(sort + ".has", List.of(sort, member), "Bool");
        }
    }

    private Meaning declare(String name, SemanticNode line) {
        if (operator(line).equals("$BoundedForall")) {
            var domain = sort(((OpApplNode) line).getBdedQuantBounds()[0]);
            var range = declared(name, List.of(domain), operands(line).getFirst());
            return new Mapping(domain, each -> range.apply(List.of(each)));
        }
        return declared(name, List.of(), line).apply(List.of());
    }

    private Function<List<Element>, Meaning> declared(String name, List<String> parameters, SemanticNode line) {
        var type = operands(line).getLast();
        return operator(line).equals("\\in") ? value(name, parameters, type) : relation(name, parameters, type);
    }

    /** Declares a symbol with these parameters and this type, and says what it means for each list of arguments. */
    private Function<List<Element>, Meaning> value(String name, List<String> parameters, SemanticNode type) {
        var definition = Syntax.applied(type);
        if (definition.isPresent()) {
            return value(name, parameters, definition.get().getBody());
        }
        if (operator(type).equals("SUBSET")) {
            return relation(name, parameters, operands(type).getFirst());
        }
        if (operator(type).equals("$SetOfFcns")) {
            var domain = sort(operands(type).getFirst());
            var range = value(name, joined(parameters, List.of(domain)), operands(type).getLast());
            return arguments -> new Mapping(domain, each -> range.apply(joined(arguments, List.of(each))));
        }
        var sort = sort(type);
        symbol(name, parameters, sort);
        return arguments -> new Element(sort, call(name, texts(arguments)));
    }

    private Function<List<Element>, Meaning> relation(String name, List<String> parameters, SemanticNode product) {
        var factors = operator(product).equals("$CartesianProd") ? operands(product) : List.of(product);
        var places = factors.stream().map(this::sort).toList();
        symbol(name, joined(parameters, places), "Bool");
        return arguments -> new Relation(places, each -> call(name, texts(joined(arguments, each))));
    }

    private String sort(SemanticNode node) {
        if (!sorts.contains(operator(node))) {
            throw Syntax.refusal(node, "one of the sorts " + sorts + " must stand here");
        }
        return operator(node);
    }

    private void symbol(String name, List<String> parameters, String result) {
        symbols.add("(declare-fun " + name + " (" + String.join(" ", parameters) + ") " + result + ")");
    }
}
