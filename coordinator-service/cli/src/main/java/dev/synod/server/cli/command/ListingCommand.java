package dev.synod.server.cli.command;

import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Base of the verbs that list everything of a kind, and show more about one of them.
 *
 * @param <P> the record of a page of the listing
 */
abstract class ListingCommand<P> extends PrintingCommand {

    static final Duration WITHIN = Duration.ofSeconds(10);

    private final String kind;
    private final Class<P> pageType;

    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "shows more about this one")
    private Optional<String> name = Optional.empty();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "only those whose names begin with this")
    private String prefix = "";

    /** @param kind the last part of the listing's path, and the field with its results: {@code locks} */
    ListingCommand(String kind, Class<P> pageType) {
        this.kind = kind;
        this.pageType = pageType;
    }

    @Override
    public final Integer call() throws IOException {
        if (name.isPresent()) {
            showOne(instance(), name.get());
        } else {
            showAll(instance());
        }
        return 0;
    }

    /** An empty table for the listing. */
    abstract TextTable heads();

    abstract void addRows(TextTable table, P page);

    /** The name after which the next page begins; empty on the last page. */
    abstract Optional<String> next(P page);

    /** What to print instead of an empty table. */
    abstract String nothing();

    abstract void showOne(InstanceClient instance, String one) throws IOException;

    private void showAll(InstanceClient instance) throws IOException {
        var json = JsonNodeFactory.instance.objectNode();
        var results = json.putArray(kind);
        var table = heads();
        var path = "/v1/" + kind + "?limit=1000&prefix=" + encoded(prefix);
        var after = Optional.of("");
        while (after.isPresent()) {
            var from = after.get().isEmpty() ? "" : "&after=" + encoded(after.get());
            var reply = instance.get(path + from, WITHIN);
            var page = reply.as(pageType);
            if (isJson()) {
                reply.json().path(kind).forEach(results::add);
            } else {
                addRows(table, page);
            }
            after = next(page);
        }
        print(json, () -> table.isEmpty() ? nothing() + "\n" : table.fitting(terminal()));
    }
}
