package dev.synod.server.cli;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints the help of a command. The parser's own command for that reads only one word of {@code members add}. */
@Command(name = "help", description = "Shows the help of a command.", footer = "%nExample: synod help members add")
final class HelpCommand implements Runnable {

    @Parameters(
            arity = "0..*",
            paramLabel = "COMMAND",
            completionCandidates = Verbs.Names.class,
            description = "the command (default: a list of all commands)")
    private List<String> words = List.of();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        var verb = spec.root().commandLine();
        for (var word : words) {
            if (verb.getSubcommands().containsKey(word)) {
                verb = verb.getSubcommands().get(word);
            } else if (Verbs.takesOnlyVerbs(verb)) {
                throw new UnmatchedArgumentException(verb, List.of(word));
            }
        }
        verb.usage(spec.commandLine().getOut());
    }
}
