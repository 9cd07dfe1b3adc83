package dev.synod.server.rest.cluster;

import dev.synod.api.FoundRequest;
import dev.synod.api.Members;
import dev.synod.api.ProblemType;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.ClusterMapper;
import dev.synod.service.ClusterSettings;
import dev.synod.service.NodeClient;
import dev.synod.service.RequestValidation;
import dev.synod.service.Result;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoint that founds a new cluster although a member has never started. */
@Controller
@RequestMapping("/v1/cluster/founding")
class FoundingController {

    private final ClusterAdministration coordinator;
    private final ClusterSettings settings;
    private final AdminRequests admin;

    FoundingController(ClusterAdministration coordinator, ClusterSettings settings, NodeClient node) {
        this.coordinator = coordinator;
        this.settings = settings;
        admin = new AdminRequests(coordinator, node);
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE, produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRight(Operation.CHANGE_MEMBERS)
    @ApiOperation(
            description = "Founds a new cluster without members that have never started. Needs no quorum. Ask the"
                    + " member with the lowest id.",
            body = Members.class,
            problems = ProblemType.MEMBER_CHANGE_REFUSED,
            requires = ApiOperation.Requirement.NOTHING)
    Result<Members> start(@RequestBody FoundRequest body) {
        var validation = new RequestValidation();
        var without = new TreeSet<NodeId>();
        for (var id : body.without().orElse(List.of())) {
            MemberController.id("without", Optional.ofNullable(id), validation).ifPresent(without::add);
        }
        validation.check();
        var decision = coordinator.found(without).join();
        if (decision instanceof AdminDecision.Declined(String reason)) {
            return AdminRequests.refused(reason, position(coordinator.status()));
        }
        boolean isFounded = admin.await(status -> status.membership().obstacle().isEmpty());
        var status = coordinator.status();
        return isFounded
                ? new Result.Ok<>(new ClusterMapper(settings, status).members(), position(status))
                : AdminRequests.refused(
                        "the cluster is not founded yet: " + status.membership().obstacle().orElse(""),
                        position(status));
    }

    private static Position position(NodeStatus status) {
        return new Position(status.appliedThrough().number());
    }
}
