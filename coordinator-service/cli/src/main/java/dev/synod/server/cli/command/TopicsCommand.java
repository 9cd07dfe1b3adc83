package dev.synod.server.cli.command;

import dev.synod.api.event.EventPage;
import dev.synod.api.event.Topic;
import dev.synod.api.event.TopicPage;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;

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
public final class TopicsCommand extends ListingCommand<TopicPage> {

    private static final int NEWEST = 20;

    TopicsCommand() {
        super("topics", TopicPage.class);
    }

    @Override
    TextTable heads() {
        return new TextTable("TOPIC", "EVENTS", "FIRST", "LAST");
    }

    @Override
    void addRows(TextTable table, TopicPage page) {
        page.topics().forEach(topic ->
                table.row(topic.topic(), topic.events(), topic.firstSequence(), topic.lastSequence()));
    }

    @Override
    Optional<String> next(TopicPage page) {
        return page.next();
    }

    @Override
    String nothing() {
        return "No topic has had an event.";
    }

    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        // Names are sorted, so the name itself comes before all longer ones.
        var listed = instance.get("/v1/topics?limit=1&prefix=" + encoded(one), WITHIN).as(TopicPage.class);
        long after = listed.topics().stream()
                .filter(topic -> topic.topic().equals(one))
                .findFirst()
                .map(TopicsCommand::beforeNewest)
                .orElse(0L);
        print(instance.get("/v1/topics/" + encoded(one) + "/events?after=" + after, WITHIN), EventPage.class, page -> {
            var table = new TextTable("SEQUENCE", "AGO", "TYPE", "KEY", "PROCESS", "DATA");
            page.events().forEach(event -> table.row(
                    event.sequence(),
                    Age.since(event.publishedAt()),
                    event.type(),
                    event.key(),
                    event.stamp().process(),
                    HttpReply.text(event.data())));
            return table.isEmpty() ? "The topic " + one + " has no events.\n" : table.fitting(terminal());
        });
    }

    /** The sequence after which the newest events begin. To ask for deleted ones would be an error. */
    private static long beforeNewest(Topic topic) {
        return Math.max(topic.firstSequence() - 1, topic.lastSequence() - NEWEST);
    }
}
