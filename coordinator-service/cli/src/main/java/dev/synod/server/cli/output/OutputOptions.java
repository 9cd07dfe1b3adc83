package dev.synod.server.cli.output;

import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/** The option {@code --output} of verbs that print data. */
public final class OutputOptions {

    private static final String JSON = "json";
    private static final List<String> FORMATS = List.of("table", JSON);

    private boolean isJson;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec verb = CommandSpec.create();

    /** The parser calls this, so an unknown format is refused before a verb changes something. */
    @Option(
            names = "--output",
            paramLabel = "FORMAT",
            defaultValue = "table",
            completionCandidates = Formats.class,
            description = "table or json (default ${DEFAULT-VALUE})")
    void format(String format) {
        if (!FORMATS.contains(format)) {
            throw new ParameterException(verb.commandLine(), "--output must be table or json");
        }
        isJson = format.equals(JSON);
    }

    public boolean isJson() {
        return isJson;
    }

    /** Prints the JSON, or the text for people. */
    public void print(JsonNode json, Supplier<String> text) {
        var out = verb.commandLine().getOut();
        if (isJson()) {
            out.println(Terminal.printableJson(json));
        } else {
            out.print(text.get());
        }
        out.flush();
    }

    /** The values of the option, for the completion. */
    static final class Formats implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return FORMATS.iterator();
        }
    }
}
