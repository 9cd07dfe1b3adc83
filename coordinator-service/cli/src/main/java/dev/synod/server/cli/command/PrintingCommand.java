package dev.synod.server.cli.command;

import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.output.OutputOptions;
import dev.synod.server.cli.output.Terminal;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Base of the verbs that print what an instance answers: as text for people, or with {@code --output json}. */
abstract class PrintingCommand extends InstanceCommand {

    @Mixin
    private OutputOptions output = new OutputOptions();

    final void print(JsonNode json, Supplier<String> text) {
        output.print(json, text);
    }

    /** Prints a success: as it came, or the page that shows its record. */
    final <T> void print(HttpReply reply, Class<T> type, Function<T, String> page) throws IOException {
        var text = isJson() ? "" : page.apply(reply.as(type));
        print(reply.orRefuse().json(), () -> text);
    }

    final boolean isJson() {
        return output.isJson();
    }

    static Terminal terminal() {
        return Terminal.ofThisProcess();
    }
}
