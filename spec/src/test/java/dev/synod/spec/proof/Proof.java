package dev.synod.spec.proof;

import static dev.synod.spec.proof.Logic.joined;
import static dev.synod.spec.proof.Syntax.operands;
import static dev.synod.spec.proof.Syntax.operator;
import static dev.synod.spec.proof.Syntax.refusal;

import dev.synod.spec.proof.Translation.State;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tla2sany.semantic.LeafProofNode;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.TheoremNode;
import tla2sany.semantic.UseOrHideNode;

/**
 * A module with an invariant and lemmas, as the obligations from which they follow. {@code spec/proof/Rules.tla} has
 * the rules. The obligations come from {@code Inv} and {@code Next}, so a proof cannot leave one out.
 */
final class Proof {

    /**
     * A goal that must follow from facts.
     *
     * @param state whether the goal is about the state of the facts, or about the one after the step
     * @param step {@code Init} or an action; none for a lemma
     * @param hidden the definitions that Z3 does not need
     */
    record Obligation(
            String name,
            List<SemanticNode> facts,
            Optional<SemanticNode> step,
            SemanticNode goal,
            State state,
            Set<String> hidden) {

        /** The same goal, from other facts and with all definitions. */
        Obligation from(List<SemanticNode> otherFacts) {
            return new Obligation(name, otherFacts, step, goal, state, Set.of());
        }
    }

    private final ModuleNode module;
    private final Signature signature;
    private final Map<String, SemanticNode> invariant;
    private final Map<String, SemanticNode> assumptions;
    private final Map<String, SemanticNode> actions = new LinkedHashMap<>();
    private final Map<String, SemanticNode> citable = new HashMap<>();
    private final Map<String, List<SemanticNode>> helpers = new HashMap<>();
    private final Set<String> hidden = new HashSet<>();
    private final List<Obligation> obligations = new ArrayList<>();

    Proof(Path file) {
        module = Syntax.parse(file);
        signature = new Signature(module);
        invariant = parts("Inv");
        assumptions = parts("Assumptions");
        citable.putAll(invariant);
        citable.putAll(assumptions);
        Syntax.disjuncts(Syntax.definition(module, "Next").getBody()).forEach(this::addAction);
        for (var statement : module.getTopLevel()) {
            if (statement instanceof UseOrHideNode hide && hide.getKind() == UseOrHideNode.HideKind) {
                Arrays.stream(hide.defs).forEach(definition -> hidden.add(definition.getName().toString()));
            } else if (statement instanceof TheoremNode lemma) {
                addLemma(lemma);
            }
        }
        invariant.forEach(this::addInduction);
    }

    ModuleNode module() {
        return module;
    }

    Signature signature() {
        return signature;
    }

    Map<String, SemanticNode> invariant() {
        return invariant;
    }

    /** All that a proof may use: the assumptions and the whole invariant. */
    List<SemanticNode> everything() {
        return joined(List.copyOf(assumptions.values()), List.copyOf(invariant.values()));
    }

    Map<String, SemanticNode> actions() {
        return actions;
    }

    List<Obligation> obligations() {
        return obligations;
    }

    Obligation obligation(String name) {
        return obligations.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(module.getName() + " has no obligation " + name));
    }

    private Map<String, SemanticNode> parts(String conjunction) {
        var parts = new LinkedHashMap<String, SemanticNode>();
        for (var part : Syntax.conjuncts(Syntax.definition(module, conjunction).getBody())) {
            if (!operands(part).isEmpty() || parts.put(operator(part), part) != null) {
                throw refusal(part, "each part of " + conjunction + " must be a name, and stand there once");
            }
        }
        return parts;
    }

    private void addAction(SemanticNode action) {
        var name = operator(operator(action).equals("$BoundedExists") ? operands(action).getFirst() : action);
        if (actions.put(name, action) != null) {
            throw refusal(action, "Next has two actions of the name " + name);
        }
    }

    private void addLemma(TheoremNode lemma) {
        if (!(lemma.getProof() instanceof LeafProofNode by) || by.getOmitted()) {
            throw refusal(lemma, "a lemma needs BY and its facts");
        }
        var facts = Arrays.stream(by.getFacts()).map(this::fact).toList();
        SemanticNode claim = lemma.getTheorem();
        if (operator(claim).equals("Kept") && invariant.containsKey(operator(operands(claim).getFirst()))) {
            helpers.put(operator(operands(claim).getFirst()), facts);
            return;
        }
        if (!operator(claim).equals("=>")
                || !operator(operands(claim).getFirst()).equals("Inv")
                || lemma.getTheorem().getLevel() > 1) {
            throw refusal(claim, "a lemma is Inv => P without primes, or Kept(P) for a part P of Inv");
        }
        var goal = operands(claim).getLast();
        var name = lemma.getName() == null ? operator(goal) : lemma.getName().toString();
        var stillHidden = new HashSet<>(hidden);
        Arrays.stream(by.getDefs()).forEach(definition -> stillHidden.remove(definition.getName().toString()));
        obligations.add(new Obligation(name, facts, Optional.empty(), goal, State.BEFORE, stillHidden));
        citable.putIfAbsent(name, goal);
    }

    private SemanticNode fact(SemanticNode cited) {
        if (List.of("TRUE", "Induction").contains(operator(cited))) {
            return cited;
        }
        return Optional.ofNullable(citable.get(operator(cited)))
                .orElseThrow(() -> refusal(cited, "only a part of Inv or Assumptions, or an earlier lemma, is a fact"));
    }

    private void addInduction(String name, SemanticNode part) {
        var init = Optional.<SemanticNode>of(Syntax.definition(module, "Init").getBody());
        obligations.add(new Obligation("Init gives " + name, List.of(), init, part, State.BEFORE, Set.of()));
        var facts = joined(List.of(part), helpers.getOrDefault(name, List.of()));
        actions.forEach((action, step) -> obligations.add(
                new Obligation(action + " keeps " + name, facts, Optional.of(step), part, State.AFTER, Set.of())));
    }
}
