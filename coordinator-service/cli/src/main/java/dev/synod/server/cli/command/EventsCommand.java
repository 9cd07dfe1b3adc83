package dev.synod.server.cli.command;

import dev.synod.api.event.Event;
import dev.synod.api.event.EventPage;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.http.WaitingRequest;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Shows a topic's events, and with {@code --follow} also new ones. */
@Command(
        name = "events",
        description = {
            "Shows a topic's events, one per line: sequence, time, type, key, id, Lamport time, data.",
            "With --output json, it prints each event as the API's JSON, one per line.",
            "",
            "The cluster's own events are on synod.sessions, synod.locks, synod.elections, synod.members and "
                    + "synod.runs."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:the events were shown",
            "69:no instance answered",
            "77:the instance refused; the message says why"
        },
        footer = {"", "Example: synod events synod.locks --follow"})
public final class EventsCommand extends PrintingCommand {

    private static final Duration POLL = Duration.ofSeconds(30);
    private static final Duration WITHIN = Duration.ofSeconds(10);

    @Parameters(index = "0", paramLabel = "TOPIC", description = "the topic")
    private String topic = "";

    @Option(
            names = "--after",
            paramLabel = "N",
            description = "only events after sequence N, also from the archive (default: those that the topic keeps)")
    private Optional<Long> after = Optional.empty();

    @Option(names = "--type", paramLabel = "TYPE", description = "only events of this type")
    private Optional<String> type = Optional.empty();

    @Option(names = "--key", paramLabel = "KEY", description = "only events with this key")
    private Optional<String> key = Optional.empty();

    @Option(names = "--follow", description = "also shows new events, until Ctrl-C")
    private boolean follow;

    @Override
    public Integer call() throws IOException {
        isJson(); // a wrong option ends this before the first request
        var instance = instance();
        var out = out();
        boolean isAny = false;
        while (!out.checkError()) {
            var reply = nextPage(instance).orRefuse();
            var json = reply.json().path("events");
            var page = reply.ifReadable(EventPage.class);
            if (page.isEmpty() || !json.isArray()) {
                err().println("synod: cannot read the events of " + topic + " after "
                        + after.orElse(0L) + ". Read them with curl, or skip them with --after");
                return ExitCode.REFUSED;
            }
            var events = page.get().events();
            show(events, json, out);
            after = Optional.of(page.get().next());
            if (events.isEmpty() && !follow) {
                if (!isAny) {
                    err().println("synod: the topic " + topic + " has no such events; synod topics lists all topics");
                }
                return 0;
            }
            isAny = true;
        }
        return 0; // nobody reads any more; SynodCli decides whether that is a failure
    }

    private HttpReply nextPage(InstanceClient instance) throws IOException {
        var poll = follow && after.isPresent() ? POLL : Duration.ZERO;
        return WaitingRequest.reply(poll, wait -> instance.get(path(wait), WITHIN.plus(POLL)));
    }

    private String path(Duration wait) {
        var path = new StringBuilder("/v1/topics/" + encoded(topic) + "/events?limit=1000");
        after.ifPresent(sequence -> path.append("&after=").append(sequence));
        if (!follow) {
            type.ifPresent(wanted -> path.append("&type=").append(encoded(wanted)));
            key.ifPresent(wanted -> path.append("&key=").append(encoded(wanted)));
        }
        if (wait.isPositive()) {
            path.append("&wait=").append(wait.toSeconds()).append('s');
        }
        return path.toString();
    }

    /** @param json the same events, as they came */
    private void show(List<Event> events, JsonNode json, PrintWriter out) {
        for (int i = 0; i < events.size(); i++) {
            var event = events.get(i);
            // The server's filter does not move on after the last match, so on a busy topic --follow would get 410.
            if (!follow || (matches(type, Optional.of(event.type())) && matches(key, event.key()))) {
                out.println(isJson() ? Terminal.printableJson(json.path(i)) : Terminal.printable(line(event)));
            }
        }
        out.flush();
    }

    private static boolean matches(Optional<String> wanted, Optional<String> field) {
        return wanted.isEmpty() || wanted.equals(field);
    }

    private static String line(Event event) {
        return String.join(
                "  ",
                String.valueOf(event.sequence()),
                event.publishedAt().toString(),
                event.type(),
                event.key().orElse("-"),
                event.id(),
                "lamport=" + event.stamp().lamport().time(),
                HttpReply.text(event.data()));
    }
}
