package dev.synod.server.rest.event;

import dev.synod.api.event.CompareStampsRequest;
import dev.synod.api.event.EventRelation;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.EventService;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;

/** The endpoint that compares stamps of events. */
@Controller
class StampController {

    private final EventService events;
    private final RequestContexts contexts;

    StampController(EventService events, RequestContexts contexts) {
        this.events = events;
        this.contexts = contexts;
    }

    @PostMapping(path = "/v1/stamps/compare", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @RequiresRight(value = Operation.READ_TOPICS, to = RequiresRight.Scope.ANY_NAME)
    @ApiOperation(
            description = "Tells whether the event with one stamp happened before that with another. Needs no quorum.",
            body = EventRelation.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<EventRelation> compare(@RequestBody CompareStampsRequest body, RestRequest request) {
        return events.compare(body, contexts.of(request));
    }
}
