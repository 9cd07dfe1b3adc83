package dev.synod.server.rest.cluster;

import dev.synod.api.FinishedUpgrade;
import dev.synod.api.ProblemType;
import dev.synod.api.UpgradeRequest;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.paxos.NodeId;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorReason;
import dev.synod.service.RequestValidation;
import dev.synod.service.Result;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoint that finishes an upgrade. Any node accepts the request. */
@Controller
@RequestMapping("/v1/cluster/upgrade")
class UpgradeController {

    private final ClusterAdministration coordinator;
    private final NodeClient node;
    private final RequestContexts contexts;
    private final AdminRequests admin;

    UpgradeController(ClusterAdministration coordinator, NodeClient node, RequestContexts contexts) {
        this.coordinator = coordinator;
        this.node = node;
        this.contexts = contexts;
        admin = new AdminRequests(coordinator, node);
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE, produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRight(Operation.UPGRADE_CLUSTER)
    @ApiOperation(
            description = "Finishes an upgrade: raises the cluster's feature level to the highest that all voters"
                    + " support. After that, no node can go back to the release before.",
            body = FinishedUpgrade.class,
            problems = ProblemType.MEMBER_CHANGE_REFUSED)
    Result<FinishedUpgrade> finish(@RequestBody UpgradeRequest body, RestRequest request) {
        var validation = new RequestValidation();
        var reason = new OperatorReason(request.caller().name(), body.reason());
        reason.check(validation);
        validation.check();
        return admin.ask(new AdminRequest.Upgrade(), reason, contexts.of(request), accepted -> {
            if (!admin.await(status -> status.membership().configuration().level() >= accepted.level())) {
                return node.unknownOutcome(); // it was proposed, but may never be chosen
            }
            var leftBehind = accepted.leftBehind().stream().map(NodeId::number).toList();
            return new Result.Ok<>(
                    new FinishedUpgrade(accepted.level(), leftBehind),
                    new Position(coordinator.status().appliedThrough().number()));
        });
    }
}
