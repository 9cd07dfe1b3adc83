package dev.synod.server.cli;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a script that completes commands and options in a shell. */
@Command(
        name = "completion",
        description = "Prints a script that completes commands and options when you press Tab.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:printed", " 2:wrong arguments"},
        footer = {
            "",
            "For this shell:   source <(synod completion bash)",
            "For all shells, add that line to ~/.bashrc, or with zsh to ~/.zshrc."
        })
final class CompletionCommand implements Callable<Integer> {

    private static final List<String> SHELLS = List.of("bash", "zsh");

    /** The parser's script looks for a verb anywhere in the line: it would take {@code why lock} for {@code lock}. */
    private static final String IS_VERB = """

            # Whether the line begins with the verb $1, and has the verb $2 if there is one.
            function _synod_is_verb() {
              [ "${COMP_WORDS[1]}" = "$1" ] && CompWordsContainsArray "$@"
            }
            """;

    @Parameters(paramLabel = "SHELL", completionCandidates = Shells.class, description = "bash or zsh")
    private String shell = "";

    /** The verbs that {@code ./synod} runs itself. They differ between a checkout, a release and the image. */
    @Option(names = "--launcher-verbs", split = ",", hidden = true)
    private List<String> launcherVerbs = List.of();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        if (!SHELLS.contains(shell)) {
            throw new ParameterException(spec.commandLine(), "SHELL must be bash or zsh, not " + shell);
        }
        launcherVerbs.forEach(verb -> spec.root().addSubcommand(verb, CommandSpec.create()));
        // The script is for both shells: it begins with what zsh needs to understand bash's completion.
        var script = AutoComplete.bash("synod", spec.root().commandLine());
        spec.commandLine().getOut().print(script.replace("if CompWordsContainsArray ", "if _synod_is_verb ") + IS_VERB);
        spec.commandLine().getOut().flush();
        return 0;
    }

    /** The values of SHELL, for the completion. */
    static final class Shells implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return SHELLS.iterator();
        }
    }
}
