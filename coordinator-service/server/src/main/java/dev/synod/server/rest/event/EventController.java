package dev.synod.server.rest.event;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Event;
import dev.synod.api.event.EventRelation;
import dev.synod.api.event.Neighbours;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Authorization;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.EventService;
import dev.synod.service.RequestContext;
import dev.synod.service.RequestContext.TopicAccess;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints that find an event by its id, and its causes and effects. */
@Controller
@RequestMapping("/v1/events/{id}")
class EventController {

    private final EventService events;
    private final RequestContexts contexts;
    private final EventFormats formats;

    EventController(EventService events, RequestContexts contexts, EventFormats formats) {
        this.events = events;
        this.contexts = contexts;
        this.formats = formats;
    }

    @GetMapping(produces = {MediaTypes.JSON, MediaTypes.CLOUD_EVENT})
    @AcceptsParameters({ApiParameter.CONSISTENCY, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.READ_TOPICS, to = RequiresRight.Scope.NAMES_IN_STATE)
    @ApiOperation(
            description = "Shows an event.",
            body = Event.class,
            problems = ProblemType.NO_SUCH_EVENT)
    Reply show(@PathVariable String id, RestRequest request) {
        return Reply.of(events.event(id, context(request)), formats.ofOne(request));
    }

    @GetMapping(path = "/relation/{other}", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(value = Operation.READ_TOPICS, to = RequiresRight.Scope.NAMES_IN_STATE)
    @ApiOperation(
            description =
                    "Tells whether an event happened before another, after it, is the same, or neither (concurrent).",
            body = EventRelation.class,
            problems = ProblemType.NO_SUCH_EVENT)
    Result<EventRelation> relation(@PathVariable String id, @PathVariable String other, RestRequest request) {
        return events.relation(id, other, contexts.of(request).reading(topics(request)));
    }

    @GetMapping(path = "/causes", produces = MediaTypes.JSON)
    @LargeRead(atOnce = 2)
    @AcceptsParameters({ApiParameter.LIMIT, ApiParameter.CONSISTENCY, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.READ_TOPICS, to = RequiresRight.Scope.NAMES_IN_STATE)
    @ApiOperation(
            description =
                    "Shows the events that directly precede an event in the happened-before order, nearest first. "
                            + "Leaves out archived events of processes that only `synod.floor` in its stamp covers, "
                            + "and those beyond the nearest 16 MiB.",
            body = Neighbours.class,
            problems = ProblemType.NO_SUCH_EVENT)
    Reply causes(@PathVariable String id, RestRequest request) {
        return Reply.of(events.causes(id, ApiParameter.LIMIT.in(request), context(request)), formats::neighbours);
    }

    @GetMapping(path = "/effects", produces = MediaTypes.JSON)
    @LargeRead(atOnce = 2)
    @AcceptsParameters({ApiParameter.LIMIT, ApiParameter.CONSISTENCY, ApiParameter.SYNOD_CONTEXT})
    @RequiresRight(value = Operation.READ_TOPICS, to = RequiresRight.Scope.NAMES_IN_STATE)
    @ApiOperation(
            description =
                    "Shows the events that directly follow an event in the happened-before order, nearest first.",
            body = Neighbours.class,
            problems = ProblemType.NO_SUCH_EVENT)
    Reply effects(@PathVariable String id, RestRequest request) {
        return Reply.of(events.effects(id, ApiParameter.LIMIT.in(request), context(request)), formats::neighbours);
    }

    private RequestContext context(RestRequest request) {
        return contexts.knowing(request).reading(topics(request));
    }

    /** The topics that the caller may read. The path has only an event's id, so the topic is checked later. */
    static TopicAccess topics(RestRequest request) {
        var caller = request.caller();
        return topic -> Authorization.refusal(caller, Operation.READ_TOPICS, topic);
    }
}
