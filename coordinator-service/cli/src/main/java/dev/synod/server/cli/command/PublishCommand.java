package dev.synod.server.cli.command;

import static tools.jackson.core.TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES;

import dev.synod.api.OpenSessionRequest;
import dev.synod.api.Session;
import dev.synod.api.event.Event;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

/** Publishes an event, on an existing session or on one that lasts only for this event. */
@Command(
        name = "publish",
        description = {
            "Publishes an event, and prints its id and its sequence within the topic.",
            "",
            "Without --session, it opens a session for this event and closes it afterwards."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:published",
            "69:no instance answered; the event may be published all the same",
            "77:the instance refused; the message says why"
        },
        footer = {"", "Example: synod publish orders order.placed '{\"order\":7}' --key order-7"})
public final class PublishCommand extends PrintingCommand {

    private static final Duration WITHIN = Duration.ofSeconds(10);

    @Parameters(index = "0", paramLabel = "TOPIC", description = "the topic")
    private String topic = "";

    @Parameters(index = "1", paramLabel = "TYPE", description = "type of the event, for example order.placed")
    private String type = "";

    @Parameters(index = "2", arity = "0..1", paramLabel = "DATA", description = "data of the event, as JSON")
    private Optional<String> data = Optional.empty();

    @Option(names = "--key", paramLabel = "KEY", description = "key of the event, for example order-7")
    private Optional<String> key = Optional.empty();

    @Option(names = "--cause", paramLabel = "ID", description = "id of an event that caused this one; may be repeated")
    private List<String> causes = List.of();

    @Option(names = "--session", paramLabel = "ID", description = "the session to publish on")
    private Optional<String> session = Optional.empty();

    @Option(
            names = "--process",
            paramLabel = "NAME",
            defaultValue = "cli",
            description = "process name of the new session, without --session (default ${DEFAULT-VALUE})")
    private String process = "";

    @Override
    public Integer call() throws IOException {
        var event = event();
        var instance = instance();
        if (session.isPresent()) {
            return show(publish(instance, session.get(), event));
        }
        var request = new OpenSessionRequest(Optional.of(process), Optional.of("30s"), Optional.empty());
        var own = instance.post("/v1/sessions", request, WITHIN).as(Session.class).id();
        try {
            return show(publish(instance, own, event));
        } finally {
            close(instance, own);
        }
    }

    /** A failure must not change the exit code: a script would publish the event again. */
    private void close(InstanceClient instance, String own) {
        try {
            instance.delete("/v1/sessions/" + encoded(own), WITHIN);
        } catch (IOException unanswered) {
            err().println("synod: the session " + own + " is left to expire: " + unanswered.getMessage());
        }
    }

    private Map<String, Object> event() {
        var event = new LinkedHashMap<String, Object>();
        event.put("type", type);
        key.ifPresent(given -> event.put("key", given));
        data.ifPresent(given -> event.put("data", json(given)));
        if (!causes.isEmpty()) {
            event.put("causes", causes);
        }
        return event;
    }

    /** Checks that the text is JSON and passes it on unchanged: parsing it could lose digits. */
    private RawValue json(String given) {
        try {
            // Created here, not in a constant: picocli loads the class of every verb, whichever runs.
            new JsonMapper(JsonFactory.builder().disable(CANONICALIZE_PROPERTY_NAMES).build()).readTree(given);
            return new RawValue(given);
        } catch (JacksonException notJson) {
            var why = "DATA is not JSON (write a text as '\"text\"'): " + given;
            throw new ParameterException(spec().commandLine(), why, notJson);
        }
    }

    private HttpReply publish(InstanceClient instance, String publisher, Map<String, Object> event) throws IOException {
        event.put("session", publisher);
        return instance.post("/v1/topics/" + encoded(topic) + "/events", event, WITHIN);
    }

    private int show(HttpReply reply) throws IOException {
        print(reply, Event.class, event -> event.id() + "  " + event.sequence() + "\n");
        return 0;
    }
}
