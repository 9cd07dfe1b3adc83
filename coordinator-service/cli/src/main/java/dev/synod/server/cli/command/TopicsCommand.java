package dev.synod.server.cli.command;

import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** Shows the topics, or the newest events of one. */
@Command(
        name = "topics",
        description = {
            "Shows the topics, and how many events the cluster keeps of each.",
            "",
            "With a name, it shows the newest events of this topic. synod events shows all, and follows new ones."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {"", "Example: synod topics orders"})
public final class TopicsCommand extends ListingCommand {

    private static final int NEWEST = 20;

    TopicsCommand() {
        super("topics");
    }

    @Override
    TextTable heads() {
        return new TextTable("TOPIC", "EVENTS", "FIRST", "LAST");
    }

    @Override
    void row(TextTable table, JsonNode topic) {
        table.row(
                TextTable.text(topic.path("topic")),
                TextTable.text(topic.path("events")),
                TextTable.text(topic.path("firstSequence")),
                TextTable.text(topic.path("lastSequence")));
    }

    @Override
    String nothing() {
        return "No topic has had an event.";
    }

    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        long after = entry(instance, "topic", one).map(TopicsCommand::beforeNewest).orElse(0L);
        var events = instance.get("/v1/topics/" + encoded(one) + "/events?after=" + after, WITHIN).orRefuse().json();
        print(events, () -> {
            var table = new TextTable("SEQUENCE", "AGO", "TYPE", "KEY", "PROCESS", "DATA");
            events.path("events").forEach(event -> table.row(
                    TextTable.text(event.path("sequence")),
                    Age.since(event.path("publishedAt")),
                    TextTable.text(event.path("type")),
                    TextTable.text(event.path("key")),
                    TextTable.text(event.path("stamp").path("process")),
                    event.path("data").toString()));
            return table.isEmpty() ? "The topic " + one + " has no events.\n" : table.fitting(terminal());
        });
    }

    /** The sequence after which the newest events begin. To ask for deleted ones would be an error. */
    private static long beforeNewest(JsonNode topic) {
        return Math.max(topic.path("firstSequence").asLong() - 1, topic.path("lastSequence").asLong() - NEWEST);
    }
}
