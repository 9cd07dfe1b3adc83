package dev.synod.spec.proof;

import static dev.synod.spec.proof.Logic.call;
import static dev.synod.spec.proof.Syntax.operands;
import static dev.synod.spec.proof.Syntax.operator;
import static dev.synod.spec.proof.Syntax.refusal;

import dev.synod.spec.proof.Meaning.Element;
import dev.synod.spec.proof.Meaning.Formula;
import dev.synod.spec.proof.Meaning.Mapping;
import dev.synod.spec.proof.Meaning.Relation;
import dev.synod.spec.proof.Meaning.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;

/**
 * Translates the formulas of one obligation from TLA+ to first-order logic. A set becomes the formula that says what it
 * contains, and each definition is expanded. What has no such translation is refused.
 */
final class Translation {

    /** Whether variables are read before a step or after it. */
    enum State {
        BEFORE,
        AFTER
    }

    /** What parameters, bound variables and {@code @} stand for. The argument of a parameter may be primed later. */
    private record Scope(Map<Object, Function<State, Meaning>> bound, State state) {

        Scope with(Object symbol, Function<State, Meaning> meaning) {
            var more = new HashMap<>(bound);
            more.put(symbol, meaning);
            return new Scope(more, state);
        }

        Scope in(State other) {
            return new Scope(bound, other);
        }
    }

    /** One variable that ranges over a set, or a tuple of them. */
    private record Binder(List<FormalParamNode> variables, SemanticNode set) {}

    private static final String AT = "@";

    private final SortedSet<String> declarations = new TreeSet<>();
    private final Logic logic;
    private final Signature signature;
    private final Map<String, OpDefNode> replaced;
    private final Set<String> hidden;

    /**
     * @param replaced what a mutant puts in the place of definitions
     * @param hidden predicates that are not expanded; Z3 then knows nothing of them but what the facts say
     */
    Translation(Signature signature, Universe universe, Map<String, OpDefNode> replaced, Set<String> hidden) {
        this.logic = new Logic(universe);
        this.signature = signature;
        this.replaced = replaced;
        this.hidden = hidden;
    }

    String formula(SemanticNode node, State state) {
        return formula(node, new Scope(Map.of(), state));
    }

    /** Says that the step is taken. The parameters of an action become constants, which a counterexample shows. */
    String step(SemanticNode node) {
        var scope = new Scope(Map.of(), State.BEFORE);
        if (!operator(node).equals("$BoundedExists")) {
            return formula(node, scope);
        }
        var parts = new ArrayList<String>();
        for (var binder : binders((OpApplNode) node)) {
            var range = set(binder.set(), scope);
            var parameter = new Element(range.sorts().getFirst(), "step." + binder.variables().getFirst().getName());
            declarations.add(call("declare-const", parameter.text(), parameter.sort()));
            parts.add(range.has(List.of(parameter)));
            scope = bind(binder, List.of(parameter), scope);
        }
        parts.add(formula(operands(node).getFirst(), scope));
        return call("and", parts);
    }

    /** Says that a step changes nothing of this. */
    String unchanged(SemanticNode node) {
        return unchanged(node, new Scope(Map.of(), State.BEFORE));
    }

    /** The parameters and hidden predicates that the formulas so far have used. */
    SortedSet<String> declarations() {
        return declarations;
    }

    private Meaning of(SemanticNode node, Scope scope) {
        return switch (node) {
            case LetInNode let -> of(let.getBody(), scope);
            case AtNode at when scope.bound().containsKey(AT) -> scope.bound().get(AT).apply(scope.state());
            case OpApplNode name when scope.bound().containsKey(name.getOperator()) ->
                scope.bound().get(name.getOperator()).apply(scope.state());
            case OpApplNode application -> (scope.state() == State.BEFORE
                            ? signature.before(operator(node))
                            : signature.after(operator(node)))
                    .map(symbol -> applied(symbol, operands(node), scope))
                    .orElseGet(() -> value(application, scope));
            default -> throw refusal(node, "this has no translation to first-order logic");
        };
    }

    private Meaning applied(Meaning symbol, List<SemanticNode> arguments, Scope scope) {
        return arguments.isEmpty() ? symbol : ((Mapping) symbol).at().apply(element(arguments.getFirst(), scope));
    }

    private Meaning value(OpApplNode node, Scope scope) {
        var operands = operands(node);
        return switch (operator(node)) {
            case "'" -> of(operands.getFirst(), scope.in(State.AFTER));
            case "$IfThenElse" -> Logic.either(
                    formula(operands.get(0), scope), of(operands.get(1), scope), of(operands.get(2), scope));
            case "$Tuple" -> new Tuple(operands.stream().map(each -> element(each, scope)).toList());
            case "$FcnApply" ->
                as(Mapping.class, operands.getFirst(), scope).at().apply(element(operands.getLast(), scope));
            case "$Except" -> except(node, scope);
            case "$SetEnumerate" -> Logic.listed(operands.stream().map(each -> of(each, scope)).toList());
            case "$SubsetOf" -> filtered(node, scope);
            case "\\union" -> Logic.union(set(operands.getFirst(), scope), set(operands.getLast(), scope));
            case "\\" -> Logic.difference(set(operands.getFirst(), scope), set(operands.getLast(), scope));
            case "$CartesianProd" ->
                operands.stream().map(each -> set(each, scope)).reduce(Logic::product).orElseThrow();
            case "<", "\\leq" -> new Formula(ordered(node, scope));
            default -> Syntax.applied(node)
                    .map(definition -> defined(definition, node, scope))
                    .orElseGet(() -> new Formula(truth(node, scope)));
        };
    }

    private String truth(OpApplNode node, Scope scope) {
        var operands = operands(node);
        return switch (operator(node)) {
            case "TRUE" -> "true";
            case "FALSE" -> "false";
            case "$ConjList", "\\land" -> call("and", formulas(operands, scope));
            case "$DisjList", "\\lor" -> call("or", formulas(operands, scope));
            case "\\lnot" -> call("not", formulas(operands, scope));
            case "=>" -> call("=>", formulas(operands, scope));
            case "\\equiv" -> call("=", formulas(operands, scope));
            case "=" -> equal(operands, scope);
            case "/=" -> call("not", equal(operands, scope));
            case "\\in" -> member(operands, scope);
            case "\\notin" -> call("not", member(operands, scope));
            case "\\subseteq" -> logic.subset(set(operands.getFirst(), scope), set(operands.getLast(), scope));
            case "$BoundedForall" -> quantified("forall", binders(node), operands.getFirst(), scope);
            case "$BoundedExists" -> quantified("exists", binders(node), operands.getFirst(), scope);
            case "UNCHANGED" -> unchanged(operands.getFirst(), scope);
            default -> throw refusal(node, operator(node) + " has no translation to first-order logic");
        };
    }

    private Meaning defined(OpDefNode written, OpApplNode node, Scope scope) {
        var name = operator(node);
        if (written.getOriginallyDefinedInModuleNode().getName().toString().equals("Naturals")) {
            throw refusal(node, name + " has no translation to first-order logic: of numbers, use only < and <=");
        }
        if (hidden.contains(name)) {
            var arguments = operands(node).stream().map(each -> element(each, scope)).toList();
            var sorts = arguments.stream().map(Element::sort).toList();
            var symbol = name + "." + scope.state();
            declarations.add("(declare-fun " + symbol + " (" + String.join(" ", sorts) + ") Bool)");
            return new Formula(call(symbol, Logic.texts(arguments)));
        }
        var definition = replaced.getOrDefault(name, written);
        var inner = scope;
        for (var i = 0; i < definition.getArity(); i++) {
            var argument = operands(node).get(i);
            inner = inner.with(definition.getParams()[i], state -> of(argument, scope.in(state)));
        }
        return of(definition.getBody(), inner);
    }

    private String ordered(OpApplNode node, Scope scope) {
        var left = element(operands(node).getFirst(), scope);
        var right = element(operands(node).getLast(), scope);
        return operator(node).equals("<")
                ? call("not", call(left.sort() + ".le", right.text(), left.text()))
                : call(left.sort() + ".le", left.text(), right.text());
    }

    private String equal(List<SemanticNode> sides, Scope scope) {
        return logic.equal(of(sides.getFirst(), scope), of(sides.getLast(), scope));
    }

    private String member(List<SemanticNode> sides, Scope scope) {
        return set(sides.getLast(), scope).has(Logic.elements(of(sides.getFirst(), scope)));
    }

    private String unchanged(SemanticNode node, Scope scope) {
        if (operator(node).equals("$Tuple")) {
            return call("and", operands(node).stream().map(each -> unchanged(each, scope)).toList());
        }
        return Syntax.applied(node)
                .filter(definition -> definition.getArity() == 0)
                .map(definition -> unchanged(definition.getBody(), scope))
                .orElseGet(() -> logic.equal(of(node, scope.in(State.AFTER)), of(node, scope)));
    }

    private Meaning except(OpApplNode node, Scope scope) {
        if (operands(node).size() != 2) {
            throw refusal(node, "an EXCEPT may change one value only");
        }
        var change = operands(operands(node).getLast());
        var path = operands(change.getFirst()).stream().map(each -> element(each, scope)).toList();
        return Logic.except(
                of(operands(node).getFirst(), scope), path, old -> of(change.getLast(), scope.with(AT, state -> old)));
    }

    private Relation filtered(OpApplNode node, Scope scope) {
        var binder = binders(node).getFirst();
        var whole = set(binder.set(), scope);
        return new Relation(
                whole.sorts(),
                each -> call("and", whole.has(each), formula(operands(node).getFirst(), bind(binder, each, scope))));
    }

    private String quantified(String quantifier, List<Binder> binders, SemanticNode body, Scope scope) {
        if (binders.isEmpty()) {
            return formula(body, scope);
        }
        var range = set(binders.getFirst().set(), scope);
        var rest = binders.subList(1, binders.size());
        return logic.quantified(
                quantifier,
                range.sorts(),
                each -> call(
                        quantifier.equals("forall") ? "=>" : "and",
                        range.has(each),
                        quantified(quantifier, rest, body, bind(binders.getFirst(), each, scope))));
    }

    private static List<Binder> binders(OpApplNode node) {
        var binders = new ArrayList<Binder>();
        for (var i = 0; i < node.getBdedQuantBounds().length; i++) {
            var variables = List.of(node.getBdedQuantSymbolLists()[i]);
            var set = node.getBdedQuantBounds()[i];
            if (node.isBdedQuantATuple()[i]) {
                binders.add(new Binder(variables, set));
            } else {
                variables.forEach(variable -> binders.add(new Binder(List.of(variable), set)));
            }
        }
        return binders;
    }

    private static Scope bind(Binder binder, List<Element> elements, Scope scope) {
        if (binder.variables().size() != elements.size()) {
            throw refusal(binder.set(), "name each of the " + elements.size() + " places of its members");
        }
        var inner = scope;
        for (var i = 0; i < elements.size(); i++) {
            var element = elements.get(i);
            inner = inner.with(binder.variables().get(i), state -> element);
        }
        return inner;
    }

    private List<String> formulas(List<SemanticNode> nodes, Scope scope) {
        return nodes.stream().map(node -> formula(node, scope)).toList();
    }

    private String formula(SemanticNode node, Scope scope) {
        return as(Formula.class, node, scope).text();
    }

    private Element element(SemanticNode node, Scope scope) {
        return as(Element.class, node, scope);
    }

    private Relation set(SemanticNode node, Scope scope) {
        return switch (of(node, scope)) {
            case Relation relation -> relation;
            case Element element -> signature.membersOf(element).orElseThrow(() -> refusal(node, "this is no set"));
            default -> throw refusal(node, "this is no set");
        };
    }

    private <T extends Meaning> T as(Class<T> kind, SemanticNode node, Scope scope) {
        var meaning = of(node, scope);
        if (!kind.isInstance(meaning)) {
            throw refusal(node, "this is no " + kind.getSimpleName());
        }
        return kind.cast(meaning);
    }
}
