package dev.synod.spec.proof;

import static dev.synod.spec.proof.Logic.call;

import com.microsoft.z3.Context;
import com.microsoft.z3.Native;
import dev.synod.spec.proof.Proof.Obligation;
import dev.synod.spec.proof.Translation.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;

/**
 * Asks Z3 about a proof. Each question is a text for a Z3 of its own, with a fixed seed and a limit on its work, not on
 * its time. So the answer depends neither on other questions nor on the machine's load.
 *
 * @param replaced what a mutant puts in the place of definitions
 * @param limit in Z3's own units of work; it does a few million in a second
 * @param folder gets a file for each answer
 */
record Prover(Proof proof, Universe universe, Map<String, OpDefNode> replaced, long limit, int seed, Path folder) {

    enum Verdict {
        /** The formulas contradict each other. If one of them denies a goal, that is proved. */
        IMPOSSIBLE,
        /** Z3 has found values for which they are all true. */
        EXAMPLE,
        UNKNOWN
    }

    /** @param file the example if there is one, and otherwise the question */
    record Answer(Verdict verdict, Path file) {}

    private static final long LIMIT = 50_000_000;

    /** @param name of a folder in {@code target/proof} */
    static Prover of(Proof proof, Universe universe, String name) {
        return new Prover(proof, universe, Map.of(), LIMIT, 0, Path.of("target", "proof", name).toAbsolutePath());
    }

    Prover replacing(String definition, String mutant) {
        var old = Syntax.definition(proof.module(), definition);
        var replacement = Syntax.definition(proof.module(), mutant);
        if (old.getArity() != replacement.getArity()) {
            throw new IllegalArgumentException(mutant + " must have as many parameters as " + definition);
        }
        return new Prover(proof, universe, Map.of(definition, replacement), limit, seed, folder);
    }

    Prover withLimit(long other) {
        return new Prover(proof, universe, replaced, other, seed, folder);
    }

    Prover withSeed(int other) {
        return new Prover(proof, universe, replaced, limit, other, folder);
    }

    /** Can the facts hold, and the goal not? */
    Answer counterexample(Obligation obligation) {
        var translation = new Translation(proof.signature(), universe, replaced, obligation.hidden());
        var formulas = new ArrayList<String>();
        obligation.facts().forEach(fact -> formulas.add(translation.formula(fact, State.BEFORE)));
        obligation.step().ifPresent(step -> formulas.add(translation.step(step)));
        formulas.add(call("not", translation.formula(obligation.goal(), obligation.state())));
        return ask(obligation.name(), translation, formulas);
    }

    /** Can the step change something, in a state that satisfies the assumptions and the invariant? */
    Answer example(String name, SemanticNode step) {
        var translation = new Translation(proof.signature(), universe, replaced, Set.of());
        var formulas = new ArrayList<String>();
        proof.everything().forEach(fact -> formulas.add(translation.formula(fact, State.BEFORE)));
        formulas.add(translation.step(step));
        formulas.add(call("not", translation.unchanged(Syntax.definition(proof.module(), "vars").getBody())));
        return ask(name, translation, formulas);
    }

    private Answer ask(String name, Translation translation, List<String> formulas) {
        var lines = new ArrayList<>(List.of(
                call("set-option", ":rlimit", String.valueOf(limit)),
                call("set-option", ":random-seed", String.valueOf(seed))));
        lines.addAll(proof.signature().declarations(universe));
        lines.addAll(translation.declarations());
        formulas.forEach(formula -> lines.add(call("assert", formula)));
        lines.add("(check-sat)\n");
        var question = String.join("\n", lines);
        var file = folder.resolve(name.replace(' ', '-') + ".txt");
        try (var z3 = new Context()) {
            var said = Native.evalSmtlib2String(z3.nCtx(), question).strip();
            var verdict = switch (said) {
                case "unsat" -> Verdict.IMPOSSIBLE;
                case "sat" -> Verdict.EXAMPLE;
                case "unknown" -> Verdict.UNKNOWN;
                default -> throw new IllegalStateException("Z3 does not understand " + name + ": " + said);
            };
            Files.createDirectories(folder);
            Files.writeString(
                    file, verdict == Verdict.EXAMPLE ? Native.evalSmtlib2String(z3.nCtx(), "(get-model)") : question);
            return new Answer(verdict, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
