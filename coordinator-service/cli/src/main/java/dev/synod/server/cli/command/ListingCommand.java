package dev.synod.server.cli.command;

import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Base of the verbs that list everything of a kind, and show more about one of them. */
abstract class ListingCommand extends PrintingCommand {

    static final Duration WITHIN = Duration.ofSeconds(10);

    private final String kind;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "shows more about this one")
    private Optional<String> name = Optional.empty();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "only those whose names begin with this")
    private String prefix = "";

    /** @param kind the last part of the listing's path, and the field with its results: {@code locks} */
    ListingCommand(String kind) {
        this.kind = kind;
    }

    @Override
    public final Integer call() throws IOException {
        if (name.isPresent()) {
            showOne(instance(), name.get());
            return 0;
        }
        var all = all(instance());
        print(all, () -> {
            var table = heads();
            all.path(kind).forEach(one -> row(table, one));
            return table.isEmpty() ? nothing() + "\n" : table.fitting(terminal());
        });
        return 0;
    }

    /** An empty table for the listing. */
    abstract TextTable heads();

    abstract void row(TextTable table, JsonNode one);

    /** What to print instead of an empty table. */
    abstract String nothing();

    abstract void showOne(InstanceClient instance, String one) throws IOException;

    private JsonNode all(InstanceClient instance) throws IOException {
        var all = JsonNodeFactory.instance.objectNode();
        var results = all.putArray(kind);
        var path = "/v1/" + kind + "?limit=1000&prefix=" + encoded(prefix);
        var after = Optional.of("");
        while (after.isPresent()) {
            var from = after.get().isEmpty() ? "" : "&after=" + encoded(after.get());
            var page = instance.get(path + from, WITHIN).orRefuse().json();
            page.path(kind).forEach(results::add);
            after = page.path("next").asStringOpt();
        }
        return all;
    }

    /** The entry of one thing in the listing, for kinds that the API shows only there. Empty if it is not listed. */
    final Optional<JsonNode> entry(InstanceClient instance, String field, String wanted) throws IOException {
        // Names are sorted, so the name itself comes before all longer ones.
        var page = instance.get("/v1/" + kind + "?limit=1&prefix=" + encoded(wanted), WITHIN).orRefuse();
        return page.json().path(kind).valueStream()
                .filter(one -> one.path(field).asString("").equals(wanted))
                .findFirst();
    }
}
