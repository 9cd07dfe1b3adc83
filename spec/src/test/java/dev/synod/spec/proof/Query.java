package dev.synod.spec.proof;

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
import tla2sany.semantic.OpDefNode;

/** A question to Z3: can all these formulas be true together? */
record Query(String name, List<String> lines) {

    static Query against(Proof proof, Obligation obligation, Map<String, OpDefNode> replaced) {
        var translation = new Translation(proof.signature(), replaced, obligation.hidden());
        var formulas = new ArrayList<String>();
        obligation.facts().forEach(fact -> formulas.add(translation.formula(fact, State.BEFORE)));
        obligation.step().ifPresent(step -> formulas.add(translation.formula(step, State.BEFORE)));
        formulas.add(Logic.call("not", translation.formula(obligation.goal(), obligation.state())));
        var lines = new ArrayList<>(proof.signature().declarations());
        lines.addAll(translation.declarations());
        formulas.forEach(formula -> lines.add(Logic.call("assert", formula)));
        return new Query(obligation.name(), lines);
    }

    String ask(String options) {
        try (var context = new Context()) {
            return Native.evalSmtlib2String(context.nCtx(), options + String.join("\n", lines) + "(check-sat)(get-info :rlimit)");
        }
    }
}
