package dev.synod.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spec.proof.Proof.Obligation;
import dev.synod.spec.proof.Prover.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker proves what is true, refutes what is false, and refuses what it cannot judge. */
class ProofCheckerTest {

    private static final Universe SMALL = new Universe(Map.of("N", 3));

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    a \\in {a, b}                                ; a \\in {b}
                    a \\notin {}                                 ; a \\notin {b}
                    S \\subseteq S \\cup T                       ; S \\cup T \\subseteq S
                    S \\ T \\subseteq S                          ; S \\ T \\subseteq T
                    a < b \\/ b <= a                             ; a < b \\/ b < a
                    a < b => a # b                               ; a <= b => a # b
                    (a \\in S) <=> ~(a \\notin S)                ; (a \\in S) <=> (a \\in T)
                    {x \\in S : x = a} \\subseteq {a}            ; {x \\in S : x = a} = {a}
                    \\A <<x, y>> \\in S \\X T : y \\in T         ; \\A <<x, y>> \\in S \\X T : x \\in T
                    \\A x \\in N : \\E y \\in N : x = y          ; \\E y \\in N : \\A x \\in N : x = y
                    \\A x, y \\in {a} : x = y                    ; \\E x \\in S : TRUE
                    (IF a < b THEN a ELSE b) <= a                ; (IF a < b THEN b ELSE a) <= a
                    a \\in [f EXCEPT ![a][b] = @ \\cup {a}][a][b]; a \\in [f EXCEPT ![a][b] = @ \\cup {a}][b][a]
                    [f EXCEPT ![a][b] = @] = f                   ; [f EXCEPT ![a][b] = {}] = f
                    LET G(x) == {x} IN a \\in G(a)               ; LET G(x) == {x} IN a \\in G(b)
                    <<a, b>> = <<b, a>> => a = b                 ; <<a, a>> = <<a, b>>
                    """)
    void tellsTrueFromFalse(String truth, String falsehood, @TempDir Path folder) throws IOException {
        var proof = proof(folder, "LEMMA Yes == Inv => (%s) BY TRUE\nLEMMA No == Inv => (%s) BY TRUE"
                .formatted(truth, falsehood));

        for (var universe : List.of(Universe.ANY, SMALL)) {
            assertThat(refuted(proof, universe, folder)).containsExactly("No");
        }
    }

    @Test
    void aLemmaGetsOnlyTheFactsThatItCites(@TempDir Path folder) throws IOException {
        var proof = proof(folder, "LEMMA Yes == Inv => S \\ T = {} BY WITHIN\nLEMMA No == Inv => S \\ T = {} BY TRUE");

        assertThat(refuted(proof, Universe.ANY, folder)).containsExactly("No");
    }

    @Test
    void aHiddenDefinitionIsKnownOnlyWhereItIsNamed(@TempDir Path folder) throws IOException {
        var proof = proof(folder, """
                P(x) == x = x
                HIDE DEF P
                LEMMA Yes == Inv => P(a) BY DEF P
                LEMMA No == Inv => P(a) BY TRUE""");

        assertThat(refuted(proof, Universe.ANY, folder)).containsExactly("No");
    }

    @Test
    void eachPartOfTheInvariantMustHoldAtFirstAndAfterEachAction(@TempDir Path folder) throws IOException {
        var proof = proof(folder, "OnlyS(x) == Grows(S, x) /\\ UNCHANGED <<T, f>>");
        var prover = new Prover(proof, Universe.ANY, Map.of(), 1_000_000, 0, folder);

        assertThat(proof.obligations()).extracting(Obligation::name)
                .containsExactly("Init gives WITHIN", "Both keeps WITHIN");
        var answer = prover.replacing("Both", "OnlyS").counterexample(proof.obligation("Both keeps WITHIN"));
        assertThat(answer.verdict()).isEqualTo(Verdict.EXAMPLE);
        assertThat(answer.file()).content().contains("step.x", "S.next");
    }

    @Test
    void unknownFails() {
        var proof = ProvedModel.ALL.getFirst().proof();
        var hurried = Prover.of(proof, Universe.ANY, "hurried").withLimit(10_000);

        assertThatThrownBy(() -> ProofsTest.discharge(hurried, proof.obligation("Preside keeps B3")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("but was: UNKNOWN");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    LEMMA L == Inv => a = b BY a = b         ; only a part of Inv or Assumptions, or an earlier lemma
                    LEMMA L == Inv => a = b BY Init          ; only a part of Inv or Assumptions, or an earlier lemma
                    LEMMA L == Inv => a = b                  ; a lemma needs BY
                    LEMMA L == Inv => a = b OMITTED          ; a lemma needs BY
                    LEMMA L == Inv => WITHIN' BY WITHIN      ; without primes
                    LEMMA L == Init => WITHIN BY TRUE        ; a lemma is Inv => P
                    LEMMA L == Inv => a <= a + b BY TRUE     ; + has no translation
                    LEMMA L == Inv => {a} \\in SUBSET N BY TRUE; SUBSET has no translation
                    LEMMA L == Inv => <<a, b>> \\in S BY TRUE; cannot contain
                    LEMMA L == Inv => c \\in S BY TRUE       ; is not TLA+
                    """)
    void refusesWhatItCannotJudge(String lemma, String message, @TempDir Path folder) {
        assertThatThrownBy(() -> refuted(proof(folder, lemma), Universe.ANY, folder)).hasMessageContaining(message);
    }

    private static Proof proof(Path folder, String lemmas) throws IOException {
        var module = """
                ---- MODULE Small ----
                EXTENDS Rules
                CONSTANTS N, a, b
                VARIABLES S, T, f
                Constants == N \\subseteq Nat /\\ a \\in N /\\ b \\in N
                Assumptions == TRUE
                TypeOK == S \\subseteq N /\\ T \\subseteq N /\\ f \\in [N -> [N -> SUBSET N]]
                vars == <<S, T, f>>
                Init == S = {} /\\ T = {}
                Grows(X, x) == X' = X \\cup {x}
                Both(x) == Grows(S, x) /\\ Grows(T, x) /\\ UNCHANGED f
                Next == \\E x \\in N : Both(x)
                WITHIN == S \\subseteq T
                Inv == WITHIN
                Kept(P) == Inv /\\ Next => P'
                %s
                ====
                """.formatted(lemmas);
        return new Proof(Files.writeString(folder.resolve("Small.tla"), module));
    }

    /** The obligations that have a counterexample. Z3 must have decided all. */
    private static List<String> refuted(Proof proof, Universe universe, Path folder) {
        var prover = new Prover(proof, universe, Map.of(), 1_000_000, 0, folder);
        return proof.obligations().stream()
                .filter(obligation -> {
                    var verdict = prover.counterexample(obligation).verdict();
                    assertThat(verdict).isNotEqualTo(Verdict.UNKNOWN);
                    return verdict == Verdict.EXAMPLE;
                })
                .map(Obligation::name)
                .toList();
    }
}
