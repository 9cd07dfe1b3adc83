package dev.synod.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.synod.spec.proof.Proof.Obligation;
import dev.synod.spec.proof.Prover.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The proofs hold, for all sizes; they do not rest on a contradiction; and they fail if a rule is broken. */
class ProofsTest {

    /** A line of {@code mutants.txt}. */
    private record Mutant(String model, String name, String replaces, String obligation) {

        static Mutant of(String line) {
            var columns = line.split(" +", 4);
            return new Mutant(columns[0], columns[1], columns[2], columns[3]);
        }
    }

    @TestFactory
    Stream<DynamicNode> everyObligationIsDischarged() {
        return forEachModel(model -> {
            var proof = model.proof();
            var prover = Prover.of(proof, Universe.ANY, model.name());
            assertThat(proof.obligations()).extracting(Obligation::name).containsAll(model.laws());
            System.out.println(model.name() + ": " + proof.obligations().size() + " obligations");
            return proof.obligations().stream().map(each -> dynamicTest(each.name(), () -> discharge(prover, each)));
        });
    }

    @TestFactory
    Stream<DynamicNode> everyActionIsEnabledUnderTheInvariant() {
        return forEachModel(model -> {
            var proof = model.proof();
            var prover = Prover.of(proof, model.small(), model.name() + "-enabled");
            var init = Syntax.definition(proof.module(), "Init").getBody();
            return Stream.concat(
                    Stream.of(dynamicTest("Init", () -> requireExample(prover.example("Init", init)))),
                    proof.actions().entrySet().stream()
                            .map(action -> dynamicTest(
                                    action.getKey(),
                                    () -> requireExample(prover.example(action.getKey(), action.getValue())))));
        });
    }

    @TestFactory
    Stream<DynamicNode> everyMutantIsRefutedWithACounterexample() throws IOException {
        var mutants = Files.readAllLines(Syntax.PROOFS.resolve("mutants.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(Mutant::of)
                .toList();
        return forEachModel(model -> {
            var proof = model.withMutants();
            var own = mutants.stream().filter(mutant -> mutant.model().equals(model.name())).toList();
            assertThat(own).extracting(Mutant::name).containsExactlyInAnyOrderElementsOf(definedMutants(proof));
            return own.stream().map(mutant -> dynamicTest(mutant.name(), () -> requireExample(
                    Prover.of(proof, model.small(), mutant.name())
                            .replacing(mutant.replaces(), mutant.name())
                            .counterexample(proof.obligation(mutant.obligation()).from(proof.everything())))));
        });
    }

    @TestFactory
    Stream<DynamicNode> thePageNamesEachLemmaAndEachPartOfTheInvariant() throws IOException {
        var page = Files.readString(Syntax.PROOFS.resolve("../../docs/proof.md"));
        return forEachModel(model -> {
            var proof = model.proof();
            var lemmas = proof.obligations().stream().filter(each -> each.step().isEmpty()).map(Obligation::name);
            var names = Stream.concat(lemmas, proof.invariant().keySet().stream()).map(name -> "`" + name + "`");
            return Stream.of(dynamicTest("docs/proof.md", () -> assertThat(page).contains(names.toList())));
        });
    }

    static Stream<DynamicNode> forEachModel(Function<ProvedModel, Stream<DynamicTest>> tests) {
        return ProvedModel.ALL.stream().map(model -> dynamicContainer(model.name(), tests.apply(model)));
    }

    static void discharge(Prover prover, Obligation obligation) {
        var answer = prover.counterexample(obligation);
        assertThat(answer.verdict())
                .as(
                        "a counterexample to \"%s\", see %s. Is a fact missing after BY? If Z3 says UNKNOWN, split"
                                + " the step into lemmas",
                        obligation.name(), answer.file())
                .isEqualTo(Verdict.IMPOSSIBLE);
    }

    private static void requireExample(Prover.Answer answer) {
        assertThat(answer.verdict()).as("what Z3 says to %s", answer.file()).isEqualTo(Verdict.EXAMPLE);
    }

    private static List<String> definedMutants(Proof proof) {
        return Arrays.stream(proof.module().getOpDefs())
                .filter(definition -> proof.module().equals(definition.getOriginallyDefinedInModuleNode()))
                .map(definition -> definition.getName().toString())
                .toList();
    }
}
