package dev.synod.server.rest.event;

import dev.synod.api.ProblemType;
import dev.synod.api.event.DeadLetterNames;
import dev.synod.api.event.DeliveryRequest;
import dev.synod.api.event.EventPage;
import dev.synod.api.event.SettledLetters;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Authorization;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of dead letters: the events that a listener has moved aside, in their topic. */
@Controller
@RequestMapping(path = "/v1/topics/{topic}/dead-letters", produces = MediaTypes.JSON)
class DeadLetterController {

    private final OperatorEndpoints operators;

    DeadLetterController(OperatorEndpoints operators) {
        this.operators = operators;
    }

    @GetMapping
    @LargeRead
    @AcceptsParameters({ApiParameter.AFTER_SEQUENCE, ApiParameter.LIMIT, ApiParameter.CONSISTENCY})
    @RequiresRight(Operation.READ_TOPICS)
    @ApiOperation(
            description = "Lists the dead letters of a topic that nobody has had delivered again or dropped, the "
                    + "oldest first.",
            body = EventPage.class)
    Result<?> list(@PathVariable String topic, RestRequest request) {
        return operators.serve(OperatorRoute.DEAD_LETTERS, request, topic);
    }

    @PostMapping(path = "/deliveries", consumes = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.USER)
    @RequiresRight(Operation.CONSUME_TOPICS)
    @ApiOperation(
            description = "Has one dead letter, or all that wait, delivered to its listener again. Does not wait for "
                    + "the listener. If that fails again, the event becomes a new dead letter.",
            body = SettledLetters.class,
            problems = {ProblemType.NOT_UPGRADED, ProblemType.TOO_MANY_REQUESTS})
    Result<?> deliver(@PathVariable String topic, @RequestBody DeliveryRequest body, RestRequest request) {
        requireRightToMarks(topic, request);
        return operators.serveWithBody(OperatorRoute.DELIVER_LETTERS, request, topic, body);
    }

    @DeleteMapping("/{sequence}")
    @AcceptsParameters({ApiParameter.REASON, ApiParameter.USER})
    @RequiresRight(Operation.CONSUME_TOPICS)
    @ApiOperation(
            description = "Drops a dead letter: its event is never processed. Succeeds also if it no longer waits.",
            body = SettledLetters.class,
            problems = {ProblemType.NOT_UPGRADED, ProblemType.TOO_MANY_REQUESTS})
    Result<?> drop(@PathVariable String topic, @PathVariable String sequence, RestRequest request) {
        requireRightToMarks(topic, request);
        return operators.serve(OperatorRoute.DROP_LETTER, request, topic, sequence);
    }

    private static void requireRightToMarks(String topic, RestRequest request) {
        Authorization.require(request.caller(), Operation.CONSUME_TOPICS, DeadLetterNames.topicOfMarks(topic));
    }
}
