package dev.synod.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.synod.spec.proof.Proof.Obligation;
import dev.synod.spec.proof.Prover.Verdict;
import java.util.Comparator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The invariants say no more than the proofs need, and Z3 does not find the proofs by luck. */
@Tag("long")
class ProofMarginsTest {

    @TestFactory
    Stream<DynamicNode> withoutAnyOnePartOfTheInvariantSomethingFails() {
        return ProofsTest.forEachModel(model -> {
            var proof = model.proof();
            return proof.invariant().keySet().stream().map(part -> dynamicTest(part, () -> miss(model, proof, part)));
        });
    }

    /** Z3 may search in another order on another platform, as it does with another seed. */
    @TestFactory
    Stream<DynamicNode> theProofsHoldWithOtherSeeds() {
        return ProofsTest.forEachModel(model -> {
            var proof = model.proof();
            return IntStream.rangeClosed(1, 5).mapToObj(seed -> dynamicTest("seed " + seed, () -> {
                var prover = Prover.of(proof, Universe.ANY, model.name() + "-" + seed).withSeed(seed);
                proof.obligations().forEach(obligation -> ProofsTest.discharge(prover, obligation));
            }));
        });
    }

    /** An obligation that cites the part has a counterexample, although all other parts are given. */
    private static void miss(ProvedModel model, Proof proof, String name) {
        var part = proof.invariant().get(name);
        var others = proof.everything().stream().filter(fact -> !fact.equals(part)).toList();
        var prover = Prover.of(proof, model.small(), model.name() + "-without-" + name);
        var failing = proof.obligations().stream()
                .filter(each -> each.facts().contains(part) && !each.goal().equals(part))
                .sorted(Comparator.comparing(each -> each.step().isPresent()))
                .filter(each -> prover.counterexample(each.from(others)).verdict() == Verdict.EXAMPLE)
                .map(Obligation::name)
                .findFirst();
        assertThat(failing).as("an obligation that fails without %s", name).isPresent();
        System.out.println("without " + name + " fails: " + failing.orElseThrow());
    }
}
