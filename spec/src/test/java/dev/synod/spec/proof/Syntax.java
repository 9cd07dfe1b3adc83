package dev.synod.spec.proof;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tla2sany.drivers.FrontEndException;
import tla2sany.drivers.SANY;
import tla2sany.modanalyzer.SpecObj;
import tla2sany.semantic.ModuleNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import util.SimpleFilenameToStream;

/** The syntax trees of SANY, the parser of TLA+. */
final class Syntax {

    static final Path PROOFS = Path.of("proof").toAbsolutePath();

    private Syntax() {}

    /** Parses a module, which may extend those in {@code spec/proof}. SANY keeps its state in static fields. */
    static synchronized ModuleNode parse(Path file) {
        var folders = new String[] {file.resolveSibling("").toString(), PROOFS.toString()};
        var spec = new SpecObj(file.toString(), new SimpleFilenameToStream(folders));
        var said = new ByteArrayOutputStream();
        try {
            SANY.frontEndMain(spec, file.toString(), new PrintStream(said, true, UTF_8));
        } catch (FrontEndException e) {
            throw new IllegalArgumentException(file + " is not TLA+: " + said.toString(UTF_8), e);
        }
        if (!spec.getParseErrors().isSuccess() || !spec.getSemanticErrors().isSuccess()) {
            throw new IllegalArgumentException(file + " is not TLA+: " + said.toString(UTF_8));
        }
        return spec.getExternalModuleTable().getRootModule();
    }

    static OpDefNode definition(ModuleNode module, String name) {
        return Optional.ofNullable(module.getOpDef(name))
                .orElseThrow(() -> new IllegalArgumentException(module.getName() + " does not define " + name));
    }

    /** The name of the operator that the node applies: of a definition, a variable, or one that is built in. */
    static String operator(SemanticNode node) {
        return node instanceof OpApplNode application ? application.getOperator().getName().toString() : "";
    }

    static List<SemanticNode> operands(SemanticNode node) {
        return Arrays.<SemanticNode>asList(((OpApplNode) node).getArgs());
    }

    /** The definition that the node applies, if it is written in TLA+. */
    static Optional<OpDefNode> applied(SemanticNode node) {
        return node instanceof OpApplNode application
                        && application.getOperator() instanceof OpDefNode definition
                        && definition.getBody() != null
                ? Optional.of(definition)
                : Optional.empty();
    }

    static List<SemanticNode> conjuncts(SemanticNode node) {
        return parts(node, List.of("$ConjList", "\\land"));
    }

    static List<SemanticNode> disjuncts(SemanticNode node) {
        return parts(node, List.of("$DisjList", "\\lor"));
    }

    private static List<SemanticNode> parts(SemanticNode node, List<String> joints) {
        return joints.contains(operator(node))
                ? operands(node).stream().flatMap(part -> parts(part, joints).stream()).toList()
                : List.of(node);
    }

    static IllegalArgumentException refusal(SemanticNode node, String why) {
        return new IllegalArgumentException(node.getLocation() + ": " + why);
    }
}
