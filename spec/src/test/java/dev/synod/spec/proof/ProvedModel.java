package dev.synod.spec.proof;

import java.util.List;
import java.util.Map;

/**
 * A model in {@code spec/proof}, with its proof and its mutants.
 *
 * @param laws what the docs say is proved of it
 * @param small the sizes at which Z3 looks for examples. They play no part in the proof
 */
record ProvedModel(String name, List<String> laws, Universe small) {

    static final List<ProvedModel> ALL = List.of(
            new ProvedModel(
                    "Agreement",
                    List.of("AGREEMENT"),
                    new Universe(
                            Map.of("Node", 2, "Quorum", 2, "Configuration", 2, "Ballot", 3, "Slot", 3, "Decree", 6))),
            new ProvedModel(
                    "Fencing",
                    List.of("ONE_HOLDER", "TOKEN_GROWS", "FENCED"),
                    new Universe(Map.of("Hold", 3, "Slot", 4))),
            new ProvedModel(
                    "OneLog",
                    List.of("PREFIX", "TOKEN_GROWS", "LIVES_ITS_TTL"),
                    new Universe(Map.of("Replica", 2, "Row", 4, "Position", 3, "Time", 3))));

    Proof proof() {
        return new Proof(Syntax.PROOFS.resolve(name + "Proof.tla"));
    }

    /** The same proof, in the module that defines the mutants too. */
    Proof withMutants() {
        return new Proof(Syntax.PROOFS.resolve(name + "Mutants.tla"));
    }
}
