package dev.synod.server.rest;

import dev.synod.api.Explanation;
import dev.synod.api.KeyFirings;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.PartitionGroup;
import dev.synod.api.PartitionGroupPage;
import dev.synod.api.PartitionNames;
import dev.synod.api.ProblemType;
import dev.synod.api.operator.OperatorRoute;
import dev.synod.server.rest.http.AcceptsListingParameters;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.OperatorEndpoints;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Authorization;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.PartitionService;
import dev.synod.service.Result;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of the groups of partitions. They need the rights to the elections of the group. */
@Controller
@RequestMapping(path = "/v1/partitions", produces = MediaTypes.JSON)
class PartitionController {

    private final OperatorEndpoints operators;
    private final PartitionService partitions;
    private final RequestContexts contexts;

    PartitionController(OperatorEndpoints operators, PartitionService partitions, RequestContexts contexts) {
        this.operators = operators;
        this.partitions = partitions;
        this.contexts = contexts;
    }

    @GetMapping
    @AcceptsListingParameters
    @RequiresRight(value = Operation.READ_ELECTIONS, to = RequiresRight.Scope.WHOLE_PREFIX)
    @ApiOperation(
            description = "Lists the groups of partitions that have members or owned keys, by name.",
            body = PartitionGroupPage.class)
    Result<?> list(RestRequest request) {
        return operators.serve(OperatorRoute.GROUPS, request);
    }

    @GetMapping("/{group}")
    @AcceptsParameters({ApiParameter.AFTER_VERSION, ApiParameter.WAIT, ApiParameter.CONSISTENCY})
    @RequiresRight(value = Operation.READ_ELECTIONS, to = RequiresRight.Scope.NAMES_IN_STATE)
    @ApiOperation(
            description = "Shows who owns each key of a group, and who waits for it. With `wait`: after the next "
                    + "change, or unchanged if none came in time.",
            body = PartitionGroup.class)
    Result<?> show(@PathVariable String group, RestRequest request) {
        requireRight(group, request);
        return operators.serve(OperatorRoute.GROUP, request, group);
    }

    @GetMapping("/{group}/explanation")
    @LargeRead
    @AcceptsParameters(ApiParameter.LOCAL_CONSISTENCY)
    @RequiresRight(value = Operation.READ_ELECTIONS, to = RequiresRight.Scope.NAMES_IN_STATE)
    @ApiOperation(
            description = "Explains who owns the keys of a group, which are moving, and why some have no owner.",
            body = Explanation.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<?> explain(@PathVariable String group, RestRequest request) {
        requireRight(group, request);
        return operators.serve(OperatorRoute.WHY_GROUP, request, group);
    }

    @PostMapping(path = "/{group}/methods/{method}/firings", consumes = MediaTypes.JSON)
    @AcceptsParameters(ApiParameter.SYNOD_CONTEXT)
    @RequiresRight(value = Operation.STAND_IN_ELECTIONS, to = RequiresRight.Scope.NAMES_IN_STATE, forceable = true)
    @ApiOperation(
            description = "Stores how far a scheduled method is for keys that the session owns, and returns the stored"
                    + " firing of each. Needs feature level 13.",
            body = KeyFirings.class,
            problems = {
                ProblemType.NOT_UPGRADED,
                ProblemType.NO_SUCH_SESSION,
                ProblemType.SESSION_EXPIRED,
                ProblemType.TOO_MANY_REQUESTS
            })
    Result<KeyFirings> report(
            @PathVariable String group,
            @PathVariable String method,
            @RequestBody KeyFiringsRequest body,
            RestRequest request) {
        Authorization.require(request.caller(), Operation.STAND_IN_ELECTIONS, PartitionNames.ofMembers(group));
        return partitions.report(group, method, body, contexts.knowing(request));
    }

    private static void requireRight(String group, RestRequest request) {
        Authorization.requireAll(request.caller(), Operation.READ_ELECTIONS, PartitionNames.ofMembers(group));
    }
}
