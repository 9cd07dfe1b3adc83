package dev.synod.server.rest.cluster;

import dev.synod.api.ProblemType;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.name.Position;
import dev.synod.node.port.AdminDecision;
import dev.synod.node.port.AdminRequest;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterAdministration;
import dev.synod.node.port.NodeStatus;
import dev.synod.paxos.NodeId;
import dev.synod.service.NodeClient;
import dev.synod.service.OperatorReason;
import dev.synod.service.Problems;
import dev.synod.service.RequestContext;
import dev.synod.service.Result;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;

/** Sends requests about the cluster itself to the president, on the HTTP request's thread. */
final class AdminRequests {

    /** The president may take five seconds to transfer the presidency; its answer also needs time. */
    private static final Duration TO_DECIDE = Duration.ofSeconds(6);

    private static final Duration TO_HEAR_OF_IT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final ClusterAdministration coordinator;
    private final NodeClient node;

    AdminRequests(ClusterAdministration coordinator, NodeClient node) {
        this.coordinator = coordinator;
        this.node = node;
    }

    /**
     * Publishes who asks and why, then asks the president. If the president accepts, returns the result of {@code
     * done}. If the event cannot be published, the president is not asked.
     */
    <T> Result<T> ask(
            AdminRequest wanted,
            OperatorReason reason,
            RequestContext request,
            Function<AdminDecision.Accepted, Result<T>> done) {
        var note = reason.command(new Command.NoteAdminRequest(content(wanted)));
        return switch (node.command(note, request)) {
            case Result.Failed<Result.Done> failed -> new Result.Failed<>(
                    failed.problem(), failed.position(), failed.known());
            case Result.Ok<Result.Done> published -> decide(wanted, request, done);
        };
    }

    private static EventContent.OfAdminRequest content(AdminRequest wanted) {
        return switch (wanted) {
            case AdminRequest.Add(var id, var address) ->
                new EventContent.OfAdminRequest(EventContent.Wish.ADD, id.number(), Optional.of(address));
            case AdminRequest.Remove(var id) ->
                    new EventContent.OfAdminRequest(EventContent.Wish.REMOVE, id.number(), Optional.empty());
            case AdminRequest.Replace(var id, var address, var replaced) ->
                new EventContent.OfAdminRequest(EventContent.Wish.ADD, id.number(), Optional.of(address));
            case AdminRequest.Transfer(var to) ->
                new EventContent.OfAdminRequest(
                        EventContent.Wish.PRESIDE, to.map(NodeId::number).orElse(0), Optional.empty());
            case AdminRequest.Upgrade _ ->
                new EventContent.OfAdminRequest(EventContent.Wish.UPGRADE, 0, Optional.empty());
        };
    }

    private <T> Result<T> decide(
            AdminRequest wanted, RequestContext request, Function<AdminDecision.Accepted, Result<T>> done) {
        var within = request.waiter().limit(TO_DECIDE);
        var decided = NodeClient.join(coordinator.administer(wanted, within), new Answer.Unknown<>(), request);
        return node.result(decided, request, (decision, position) -> switch (decision) {
            case AdminDecision.Accepted accepted -> done.apply(accepted);
            case AdminDecision.Declined(String reason) -> refused(reason, position);
        });
    }

    static <T> Result<T> refused(String reason, Position position) {
        String sentence = reason.substring(0, 1).toUpperCase(Locale.ROOT) + reason.substring(1)
                + (reason.endsWith("?") ? "" : ".");
        return new Result.Failed<>(Problems.of(ProblemType.MEMBER_CHANGE_REFUSED, sentence), position);
    }

    static <T> Result<T> noSuchMember(NodeId node, Position position) {
        return new Result.Failed<>(
                Problems.of(ProblemType.NO_SUCH_MEMBER, "No member has the id " + node + "."), position);
    }

    /** Waits until this node's status fulfils the condition. False if that takes too long. */
    boolean await(Predicate<NodeStatus> wanted) {
        long start = System.nanoTime();
        while (!wanted.test(coordinator.status())) {
            if (System.nanoTime() - start > TO_HEAR_OF_IT.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }
}
