package dev.synod.server.rest.event;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Event;
import dev.synod.coordination.name.SessionId;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.EventService;
import dev.synod.service.PublishedEvents;
import dev.synod.service.PublishedEvents.Form;
import dev.synod.service.RequestValidation;
import java.util.Optional;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;

/** Publishes events in the JSON format of CloudEvents 1.0, one or a batch. */
@Controller
class CloudEventController {

    private final EventService events;
    private final RequestContexts contexts;

    CloudEventController(EventService events, RequestContexts contexts) {
        this.events = events;
        this.contexts = contexts;
    }

    @PostMapping(
            path = "/v1/topics/{topic}/events",
            consumes = {MediaTypes.CLOUD_EVENT, MediaTypes.CLOUD_EVENTS},
            produces = MediaTypes.JSON)
    @AcceptsParameters({ApiParameter.SYNOD_SESSION, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.PUBLISH_TO_TOPICS, forceable = true)
    @ApiOperation(
            description =
                    "Publishes CloudEvents 1.0. `subject` is the event's key; a repeated `source` and `id` mark a "
                            + "retry.",
            status = 201,
            body = Event.class,
            problems = {
                ProblemType.FORBIDDEN,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.NO_SUCH_EVENT,
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                ProblemType.SESSION_EXPIRED,
                ProblemType.KEY_FORGOTTEN,
                ProblemType.TOO_MANY_REQUESTS
            })
    Reply publish(@PathVariable String topic, @RequestBody CloudEvents body, RestRequest request) {
        var context = contexts.knowing(request);
        var fields = new RequestValidation();
        var session = fields.readRequired(
                RequestContexts.SYNOD_SESSION, RequestContexts.session(request), SessionId::parse);
        boolean isBatch = MediaTypes.ofBody(request).orElseThrow().toString().startsWith(MediaTypes.CLOUD_EVENTS);
        if (isBatch != (body.form() == Form.ARRAY)) {
            fields.reject("body", isBatch ? "must be an array of CloudEvents" : "must be one CloudEvent");
        }
        var published = body.read(session.map(SessionId::toString).orElse(""), fields);
        fields.check();
        var wanted = new PublishedEvents(body.form(), published, Optional.empty(), body.keys());
        return TopicController.published(events.publish(topic, wanted, context).await(), body.form());
    }
}
