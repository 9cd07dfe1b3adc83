package dev.synod.server.cli.command;

import dev.synod.api.event.CursorPage;
import dev.synod.api.event.DeadLetterNames;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.SettledLetters;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.process.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Shows the dead letters that wait, has them delivered again, or drops one. */
@Command(
        name = "dead-letters",
        description = {
            "Shows the events that listeners have moved aside after their attempts, with their errors: the first 1,000 "
                    + "of each dead-letter topic."
        },
        synopsisSubcommandLabel = "[deliver | drop]",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {
            "",
            "Examples:",
            "  synod dead-letters billing.dead",
            "  synod dead-letters deliver billing.dead 7",
            "  synod dead-letters deliver billing.dead --all",
            "  synod dead-letters drop billing.dead 8 --reason 'a test order'"
        },
        subcommands = {DeadLettersCommand.Deliver.class, DeadLettersCommand.Drop.class})
public final class DeadLettersCommand extends PrintingCommand {

    private static final Duration WITHIN = Duration.ofMinutes(1);

    @Parameters(index = "0", arity = "0..1", paramLabel = "TOPIC", description = "a dead-letter topic (default: all)")
    private Optional<String> topic = Optional.empty();

    @Override
    public Integer call() throws IOException {
        var json = JsonNodeFactory.instance.objectNode();
        var letters = json.putArray("events");
        for (var name : topic.isPresent() ? List.of(topic.get()) : topics()) {
            instance().get(path(name) + "?limit=1000", WITHIN).orRefuse().json().path("events").forEach(letters::add);
        }
        print(json, () -> letters.isEmpty()
                ? "No dead letter waits" + topic.map(name -> " in " + name).orElse("") + ".\n"
                : letters.valueStream().map(this::describe).collect(Collectors.joining("\n")));
        return 0;
    }

    private List<String> topics() throws IOException {
        var topics = new ArrayList<String>();
        var path = "/v1/consumers?limit=1000&search=" + DeadLetterNames.KEEPER;
        for (var after = Optional.of(""); after.isPresent(); ) {
            var page = instance().get(path + "&after=" + encoded(after.get()), WITHIN).as(CursorPage.class);
            page.consumers().stream()
                    .filter(cursor -> cursor.consumer().equals(DeadLetterNames.KEEPER) && cursor.lag() > 0)
                    .forEach(cursor -> topics.add(cursor.topic()));
            after = page.next();
        }
        return topics;
    }

    private String describe(JsonNode event) {
        var letter = event.path("data");
        var head = "%s %d: listener %s gave up event %d of %s (%s) at %s, after %d attempts".formatted(
                event.path("topic").asString(""),
                event.path("sequence").asLong(0),
                letter.path("listener").asString(""),
                letter.path("sequence").asLong(0),
                letter.path("topic").asString(""),
                (letter.path("type").asString("") + " " + letter.path("key").asString("")).strip(),
                event.path("publishedAt").asString(""),
                letter.path("attempts").asInt(0));
        return terminal().wrapped("", head) + "\n" + terminal().wrapped("  ", letter.path("error").asString("")) + "\n";
    }

    private static String path(String topic) {
        return "/v1/topics/" + encoded(topic) + "/dead-letters";
    }

    /** What the verbs share that change dead letters. */
    abstract static class LetterCommand extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "TOPIC", description = "the dead-letter topic")
        private String topic = "";

        @Option(names = "--reason", paramLabel = "TEXT", description = "why, at most 256 characters")
        private Optional<String> reason = Optional.empty();

        final String path() {
            return DeadLettersCommand.path(topic);
        }

        final Optional<String> reason() {
            return reason;
        }

        final int tell(HttpReply reply, String done) throws IOException {
            int letters = reply.as(SettledLetters.class).letters();
            if (letters == 0) {
                err().println("synod: nothing was changed: no such dead letter waits in " + topic
                        + ". synod dead-letters lists them.");
                return ExitCode.FAILED;
            }
            out().println(done.formatted(letters == 1 ? "1 dead letter" : letters + " dead letters"));
            return 0;
        }
    }

    /** Has dead letters delivered again. */
    @Command(
            name = "deliver",
            description = {
                "Has the listener called with the event of a dead letter once more. Does not wait for that.",
                "",
                "No other event is repeated. If the listener fails again, the event becomes a new dead letter."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:requested",
                " 1:no such dead letter waits; nothing was changed",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod dead-letters deliver billing.dead --all"})
    static final class Deliver extends LetterCommand {

        @Parameters(index = "1", arity = "0..1", paramLabel = "SEQUENCE", description = "the letter's, in that topic")
        private Optional<Long> sequence = Optional.empty();

        @Option(names = "--all", description = "all that wait in the topic, in their order")
        private boolean all;

        @Override
        public Integer call() throws IOException {
            if (all == sequence.isPresent()) {
                throw new ParameterException(spec().commandLine(), "Give either the SEQUENCE of one letter or --all");
            }
            var body = new DeliveryRequest(sequence, Optional.empty(), reason());
            return tell(instance().post(path() + "/deliveries", body, WITHIN), "Requested the delivery of %s.");
        }
    }

    /** Drops a dead letter. */
    @Command(
            name = "drop",
            description = "Gives the event of a dead letter up for good: its listener never processes it.",
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:dropped",
                " 1:no such dead letter waits; nothing was changed",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod dead-letters drop billing.dead 8"})
    static final class Drop extends LetterCommand {

        @Parameters(index = "1", paramLabel = "SEQUENCE", description = "the letter's, in that topic")
        private long sequence;

        @Override
        public Integer call() throws IOException {
            var query = reason().map(text -> "?reason=" + encoded(text)).orElse("");
            return tell(instance().delete(path() + "/" + sequence + query, WITHIN), "Dropped %s.");
        }
    }
}
