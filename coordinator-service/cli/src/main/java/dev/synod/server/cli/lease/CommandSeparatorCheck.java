package dev.synod.server.cli.lease;

import java.util.Map;
import java.util.Stack;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * A check that refuses options after a command that has no {@code --} before it. In {@code lock x wget --wait 5s}, the
 * option may be for either program, and a wrong guess would go unnoticed.
 */
final class CommandSeparatorCheck implements IParameterPreprocessor {

    /** @param unread the command, on top, and all arguments after it */
    @Override
    public boolean preprocess(Stack<String> unread, CommandSpec verb, ArgSpec command, Map<String, Object> unused) {
        var read = verb.commandLine().getParseResult();
        if (!read.unmatched().isEmpty()) {
            return false; // the parser names the unknown option, whose value may have been taken for the name
        }
        var all = read.originalArgs();
        boolean isSeparated = all.subList(0, all.size() - unread.size()).contains("--");
        if (!isSeparated && unread.stream().anyMatch(word -> word.startsWith("-") && !word.equals("-"))) {
            throw new ParameterException(
                    verb.commandLine(),
                    "an option follows the command. Write -- before the command, and synod's own options before that: "
                            + verb.qualifiedName() + " NAME [OPTION...] -- " + unread.peek() + " ...");
        }
        return false; // the parser reads the command as usual
    }
}
