package dev.synod.server.rest.cluster;

import dev.synod.api.AddMemberRequest;
import dev.synod.api.Members;
import dev.synod.api.ProblemType;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import dev.synod.server.rest.http.AcceptsParameters;
import dev.synod.server.rest.http.ApiOperation;
import dev.synod.server.rest.http.ApiParameter;
import dev.synod.server.rest.http.RequestContexts;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.security.Operation;
import dev.synod.server.security.RequiresRight;
import dev.synod.service.ClusterMapper;
import dev.synod.service.ClusterSettings;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorReason;
import dev.synod.service.RequestValidation;
import dev.synod.service.Result;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;

/** The endpoints of the members. Any node accepts a change; the cluster makes one at a time. */
@Controller
@RequestMapping("/v1/cluster/members")
class MemberController {

    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+):([0-9]{1,5})");
    private static final int LONGEST_ADDRESS = 300;

    private final ClusterAdministration coordinator;
    private final ClusterSettings settings;
    private final NodeClient node;
    private final RequestContexts contexts;
    private final AdminRequests admin;

    MemberController(
            ClusterAdministration coordinator, ClusterSettings settings, NodeClient node, RequestContexts contexts) {
        this.coordinator = coordinator;
        this.settings = settings;
        this.node = node;
        this.contexts = contexts;
        admin = new AdminRequests(coordinator, node);
    }

    @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE, produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRight(Operation.CHANGE_MEMBERS)
    @ApiOperation(
            description = "Adds a node to the cluster. It catches up and then votes; `GET` shows the progress.",
            status = 202,
            body = Members.class,
            problems = ProblemType.MEMBER_CHANGE_REFUSED)
    Result<Members> add(@RequestBody AddMemberRequest body, RestRequest request) {
        RequestValidation validation = new RequestValidation();
        Optional<NodeId> id = id("id", body.id(), validation);
        Optional<String> address = validation.readRequired("address", body.address(), this::address);
        OperatorReason reason = new OperatorReason(request.caller().name(), body.reason());
        reason.check(validation);
        validation.check();
        if (settings.door() == ClusterSettings.Door.NONE) {
            return AdminRequests.refused(
                    "this node cannot connect to other nodes. Start it with synod.peer.port=7172; if the others are on"
                            + " other machines, also name this node in synod.cluster.members",
                    position(coordinator.status()));
        }
        NodeId joining = id.orElseThrow();
        var wanted = new AdminRequest.Add(joining, address.orElseThrow());
        return admin.ask(wanted, reason, contexts.of(request), accepted -> {
            if (!admin.await(status -> view(status).isMemberAt(joining, wanted.address()))) {
                return node.unknownOutcome(); // it was proposed, but may never be chosen
            }
            var now = coordinator.status();
            return new Result.Ok<>(view(now).members(), position(now));
        });
    }

    @DeleteMapping("/{id}")
    @AcceptsParameters(ApiParameter.REASON)
    @RequiresRight(Operation.CHANGE_MEMBERS)
    @ApiOperation(
            description = "Removes a member. After the answer it may be stopped. Its id cannot be used again.",
            status = 204,
            problems = {ProblemType.NO_SUCH_MEMBER, ProblemType.MEMBER_CHANGE_REFUSED})
    Result<Result.Done> remove(@PathVariable String id, RestRequest request) {
        RequestValidation validation = new RequestValidation();
        Optional<NodeId> number = validation.read("id", id, MemberController::node);
        OperatorReason reason = new OperatorReason(request.caller().name(), ApiParameter.REASON.in(request));
        reason.check(validation);
        validation.check();
        NodeId leaving = number.orElseThrow();
        NodeStatus before = coordinator.status();
        if (view(before).wasMember(leaving)) {
            return awaitRemoval(leaving);
        }
        if (!view(before).isMember(leaving)) {
            return AdminRequests.noSuchMember(leaving, position(before));
        }
        return admin.ask(new AdminRequest.Remove(leaving), reason, contexts.of(request), accepted ->
                awaitRemoval(leaving));
    }

    /** Until the change is in force, the others may need the vote of the member that leaves. */
    private Result<Result.Done> awaitRemoval(NodeId leaving) {
        return admin.await(status -> !view(status).isMember(leaving) && status.membership().settled())
                ? Result.done(position(coordinator.status()))
                : node.unknownOutcome();
    }

    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRight(Operation.READ_CLUSTER)
    @ApiOperation(
            description = "Shows the members as this instance knows them, and pending changes. Needs no quorum.",
            body = Members.class,
            requires = ApiOperation.Requirement.NOTHING)
    Result<Members> list() {
        var status = coordinator.status();
        return new Result.Ok<>(view(status).members(), position(status));
    }

    /** Reads a member's id. */
    static Optional<NodeId> id(String field, Optional<Integer> number, RequestValidation validation) {
        if (number.isEmpty()) {
            validation.reject(field, "is required: the id of a member");
        } else if (number.get() < 1) {
            validation.reject(field, "must be 1 or more");
        } else {
            return number.map(NodeId::new);
        }
        return Optional.empty();
    }

    private static NodeId node(String digits) {
        long number = digits.matches("[0-9]{1,10}") ? Long.parseLong(digits) : 0;
        if (number < 1 || number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("must be a number from 1 to " + Integer.MAX_VALUE);
        }
        return new NodeId((int) number);
    }

    private String address(String text) {
        var parts = ADDRESS.matcher(text);
        if (text.length() > LONGEST_ADDRESS || !parts.matches()) {
            throw new IllegalArgumentException(
                    "must be host:port, at most " + LONGEST_ADDRESS + " characters: the address at which its peers "
                            + "reach it");
        }
        int port = Integer.parseInt(parts.group(2));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("must have a port from 1 to 65535");
        }
        try {
            settings.addressCheck().accept(text);
        } catch (IllegalArgumentException noHost) {
            throw new IllegalArgumentException("must have a valid host name or IP address before the port", noHost);
        }
        return text;
    }

    private ClusterMapper view(NodeStatus status) {
        return new ClusterMapper(settings, status);
    }

    private static Position position(NodeStatus status) {
        return new Position(status.appliedThrough().number());
    }
}
