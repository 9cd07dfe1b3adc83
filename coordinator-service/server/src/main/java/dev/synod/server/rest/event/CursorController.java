package dev.synod.server.rest.event;

import dev.synod.api.ProblemType;
import dev.synod.api.event.Cursor;
import dev.synod.api.event.CursorList;
import dev.synod.api.event.CursorPage;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.Result;
import java.util.List;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of cursors. A cursor stores how far a consumer has read a topic. */
@Controller
@RequestMapping("/v1")
class CursorController {

    private final OperatorEndpoints operators;

    CursorController(OperatorEndpoints operators) {
        this.operators = operators;
    }

    @GetMapping(path = "/consumers", produces = MediaTypes.JSON)
    @LargeRead
    @AcceptsParameters({
        ApiParameter.PREFIX, ApiParameter.SEARCH, ApiParameter.LIMIT, ApiParameter.AFTER, ApiParameter.CONSISTENCY
    })
    @RequiresRight(value = Operation.READ_TOPICS, to = RequiresRight.Scope.WHOLE_PREFIX)
    @ApiOperation(
            description = "Lists the cursors of all topics with their lag, by topic and consumer. `prefix` and `after` "
                    + "are names of topics. A page has all cursors of its last topic, also beyond `limit`. "
                    + "`search` looks in the names of topics and consumers.",
            body = CursorPage.class)
    Result<?> listAll(RestRequest request) {
        return operators.serve(OperatorRoute.ALL_CURSORS, request);
    }

    @GetMapping(path = "/topics/{topic}/consumers", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_TOPICS)
    @ApiOperation(description = "Lists all cursors of a topic, by consumer.", body = CursorList.class)
    Result<?> list(@PathVariable String topic, RestRequest request) {
        return operators.serve(OperatorRoute.CURSORS, request, topic);
    }

    @PutMapping(path = "/topics/{topic}/consumers/{consumer}", consumes = MediaTypes.JSON, produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.REWIND)
    @RequiresRight(Operation.CONSUME_TOPICS)
    @ApiOperation(
            description = "Moves a consumer's cursor after an event, and returns the cursor. "
                    + "A lower sequence is ignored without `rewind=true`. The topic keeps the events after the cursor, "
                    + "unless `holds` is false. A listener sends the `revision` that it knows: if an operator has "
                    + "moved the cursor since, nothing changes.",
            body = Cursor.class,
            problems = {ProblemType.NO_SUCH_CONSUMER, ProblemType.TOO_MANY_REQUESTS})
    Result<?> put(
            @PathVariable String topic,
            @PathVariable String consumer,
            @RequestBody CursorRequest body,
            RestRequest request) {
        return operators.serveWithBody(OperatorRoute.MOVE_CURSOR, request, List.of(topic, consumer), body);
    }

    @GetMapping(path = "/topics/{topic}/consumers/{consumer}", produces = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_TOPICS)
    @ApiOperation(
            description = "Shows a consumer's cursor.", body = Cursor.class, problems = ProblemType.NO_SUCH_CONSUMER)
    Result<?> show(@PathVariable String topic, @PathVariable String consumer, RestRequest request) {
        return operators.serve(OperatorRoute.CURSOR, request, topic, consumer);
    }

    @DeleteMapping("/topics/{topic}/consumers/{consumer}")
    @RequiresRight(Operation.CONSUME_TOPICS)
    @ApiOperation(description = "Deletes a consumer's cursor. Succeeds also if there is none.", status = 204)
    Result<?> forget(
            @PathVariable String topic, @PathVariable String consumer, RestRequest request) {
        return operators.serve(OperatorRoute.DELETE_CURSOR, request, topic, consumer);
    }
}
