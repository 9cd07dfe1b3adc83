package dev.synod.server.security;

import dev.synod.api.AbortRequest;
import dev.synod.api.AddMemberRequest;
import dev.synod.api.CandidateRequest;
import dev.synod.api.ClaimRequest;
import dev.synod.api.EmptyRequest;
import dev.synod.api.FoundRequest;
import dev.synod.api.HoldRequest;
import dev.synod.api.HungCallsRequest;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.MultiHoldRequest;
import dev.synod.api.OpenSessionRequest;
import dev.synod.api.OutcomeRequest;
import dev.synod.api.PauseRequest;
import dev.synod.api.SessionInRequest;
import dev.synod.api.StartRunRequest;
import dev.synod.api.TransferLeadRequest;
import dev.synod.api.TransferPresidencyRequest;
import dev.synod.api.UpgradeRequest;
import dev.synod.api.UseNamesRequest;
import dev.synod.api.WatchJobsRequest;
import dev.synod.api.event.BatchRequest;
import dev.synod.api.event.CompareStampsRequest;
import dev.synod.api.event.CursorRequest;
import dev.synod.api.event.DeliveryRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the rights to the names in a request's body before the endpoint runs: locks, and the processes of sessions. It
 * refuses bodies of unknown types.
 */
public final class BodyAuthorization {

    private BodyAuthorization() {}

    /** The names of what a request is about, if they are in its body and not in its path. */
    public static List<String> names(Object body) {
        return switch (body) {
            case OpenSessionRequest open -> open.process().stream().toList();
            case MultiHoldRequest several -> locks(several).toList();
            default -> List.of();
        };
    }

    private static Stream<String> locks(MultiHoldRequest several) {
        return several.locks().orElse(List.of()).stream()
                .filter(Objects::nonNull)
                .flatMap(share -> share.lock().stream());
    }

    /** Throws unless the caller has the rights to the names in the body. */
    public static void check(Object body, Caller caller) {
        switch (body) {
            case OpenSessionRequest open -> process(caller, open.process());
            case HoldRequest hold -> owner(caller, hold.session(), hold.process(), hold.open());
            case MultiHoldRequest several -> {
                owner(caller, several.session(), several.process(), several.open());
                locks(several).forEach(lock -> Authorization.require(caller, Operation.ACQUIRE_LOCKS, lock));
            }
            case CandidateRequest entry -> owner(caller, entry.session(), entry.process(), entry.open());
            case ClaimRequest claim -> owner(caller, claim.session(), Optional.empty(), claim.open());
            case UseNamesRequest using -> using.uses().orElse(List.of()).stream()
                    .filter(Objects::nonNull)
                    .forEach(use -> use.name().ifPresent(name -> Authorization.require(caller, toUse(use), name)));
            case KeyFiringsRequest keys -> keys.session().ifPresent(id -> Authorization.requireSession(caller, id));
            case BatchRequest batch -> batch.session().ifPresent(id -> Authorization.requireSession(caller, id));
            case NamesSessions naming -> naming.sessions()
                    .forEach(session -> Authorization.requireSession(caller, session));
            case OutcomeRequest _, EmptyRequest _, CursorRequest _, CompareStampsRequest _, TransferLeadRequest _ -> {}
            case StartRunRequest _, AbortRequest _, HungCallsRequest _, DeliveryRequest _ -> {}
            case WatchJobsRequest _ -> {} // its endpoint checks each job, so that one cannot fail the others
            case PauseRequest _, AddMemberRequest _, TransferPresidencyRequest _, FoundRequest _, UpgradeRequest _ -> {}
            default -> throw new IllegalStateException("unknown type of request body: " + body.getClass());
        }
    }

    /** A caller that may work under a name may say what it means. An unknown kind is refused later, as invalid. */
    private static Operation toUse(UseNamesRequest.Use use) {
        return switch (use.kind().orElse("")) {
            case "election" -> Operation.STAND_IN_ELECTIONS;
            case "lock" -> Operation.ACQUIRE_LOCKS;
            default -> Operation.RUN_JOBS;
        };
    }

    private static void owner(
            Caller caller, Optional<String> session, Optional<String> process, Optional<SessionInRequest> open) {
        session.ifPresent(id -> Authorization.requireSession(caller, id));
        process(caller, process);
        process(caller, open.flatMap(SessionInRequest::process));
    }

    private static void process(Caller caller, Optional<String> process) {
        process.ifPresent(name -> Authorization.require(caller, Operation.OPEN_SESSIONS, name));
    }
}
