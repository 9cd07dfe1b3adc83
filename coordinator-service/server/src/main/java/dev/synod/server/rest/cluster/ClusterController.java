package dev.synod.server.rest.cluster;

import dev.synod.api.Cluster;
import dev.synod.api.ProblemType;
import dev.synod.api.TransferPresidencyRequest;
import dev.synod.api.Waits;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.node.port.NodeStatus;
import dev.synod.node.port.Snapshot;
import dev.synod.paxos.NodeId;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.LargeRead;
import dev.synod.server.rest.http.MediaTypes;
import dev.synod.server.rest.http.Reply;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.ClusterMapper;
import dev.synod.service.ClusterSettings;
import dev.synod.service.LockService;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorReason;
import dev.synod.service.RequestValidation;
import dev.synod.service.Result;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of the cluster's status. They show this instance's view, and work also without a quorum. */
@Controller
@RequestMapping("/v1/cluster")
class ClusterController {

    /** A large state takes seconds to write. The node's loop does not wait for it. */
    private static final long SNAPSHOT_SECONDS = 60;

    private final ClusterAdministration coordinator;
    private final ClusterSettings settings;
    private final NodeClient node;
    private final LockService locks;
    private final RequestContexts contexts;
    private final AdminRequests admin;

    ClusterController(
            ClusterAdministration coordinator,
            ClusterSettings settings,
            NodeClient node,
            LockService locks,
            RequestContexts contexts) {
        this.coordinator = coordinator;
        this.settings = settings;
        this.node = node;
        this.locks = locks;
        this.contexts = contexts;
        admin = new AdminRequests(coordinator, node);
    }

    @PostMapping(
            path = "/transfer",
            consumes = MediaType.APPLICATION_JSON_VALUE,
            produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRight(Operation.TRANSFER_PRESIDENCY)
    @ApiOperation(
            description = "Moves the presidency to another voter. Any node accepts the request.",
            body = Cluster.class,
            problems = {ProblemType.NO_SUCH_MEMBER, ProblemType.MEMBER_CHANGE_REFUSED})
    Result<Cluster> transfer(@RequestBody TransferPresidencyRequest body, RestRequest request) {
        RequestValidation validation = new RequestValidation();
        Optional<NodeId> to = MemberController.id("to", body.to(), validation);
        OperatorReason reason = new OperatorReason(request.caller().name(), body.reason());
        reason.check(validation);
        validation.check();
        NodeId successor = to.orElseThrow();
        NodeStatus before = coordinator.status();
        if (!new ClusterMapper(settings, before).isMember(successor)) {
            return AdminRequests.noSuchMember(successor, position(before));
        }
        return admin.ask(new AdminRequest.Transfer(to), reason, contexts.of(request), accepted -> {
            // This node may learn of the new president a moment later than the old president did.
            return admin.await(status -> status.president().equals(to)) ? show() : refuseIfAnotherPresides(successor);
        });
    }

    private Result<Cluster> refuseIfAnotherPresides(NodeId successor) {
        NodeStatus status = coordinator.status();
        return status.president()
                .filter(president -> !president.equals(successor))
                .map(other -> AdminRequests.<Cluster>refused(
                        "node " + other + " presides now, not node " + successor
                                + ". There was another transfer or an election. Try again",
                        position(status)))
                .orElseGet(this::show);
    }

    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRight(Operation.READ_CLUSTER)
    @ApiOperation(description = "Shows the cluster as this instance sees it.", body = Cluster.class, requires =
            ApiOperation.Requirement.NOTHING)
    Result<Cluster> show() {
        NodeStatus status = coordinator.status();
        return new Result.Ok<>(new ClusterMapper(settings, status).cluster(), position(status));
    }

    @GetMapping(path = "/snapshot", produces = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @LargeRead(atOnce = 1)
    @RequiresRight(Operation.TAKE_SNAPSHOTS)
    @ApiOperation(
            description =
                    "Returns the whole state that this instance has learned, as a file, with its checksum in "
                            + "`Repr-Digest`"
                    + " (RFC 9530). `synod restore` creates a new cluster from it.",
            body = byte[].class,
            requires = ApiOperation.Requirement.NOTHING,
            problems = ProblemType.OVERLOADED)
    Reply snapshot() {
        try {
            Snapshot made = coordinator.snapshot().orTimeout(SNAPSHOT_SECONDS, TimeUnit.SECONDS).join();
            String name = settings.clusterId() + "-" + made.through().number() + ".snapshot";
            return new Reply.File(made.bytes(), name, new Position(made.through().number()));
        } catch (CompletionException | CancellationException overloadedOrEnded) {
            return new Reply.Plain(node.overloaded());
        }
    }

    @GetMapping(path = "/waits", produces = MediaTypes.JSON)
    @LargeRead
    @AcceptsParameters(ApiParameter.CONSISTENCY)
    @RequiresRight(Operation.READ_CLUSTER)
    @ApiOperation(
            description = "Shows which sessions wait for which others, and deadlocks: the first 10,000 waits, by lock.",
            body = Waits.class)
    Result<Waits> waits(RestRequest request) {
        return locks.waits(contexts.of(request));
    }

    private static Position position(NodeStatus status) {
        return new Position(status.appliedThrough().number());
    }
}
