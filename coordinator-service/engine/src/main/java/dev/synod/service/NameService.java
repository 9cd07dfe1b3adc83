package dev.synod.service;

import dev.synod.api.ProblemType;
import dev.synod.api.UseNamesRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.JobMarks;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.port.Answer;
import dev.synod.service.RequestContext.Consistency;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The names that sessions use. Processes find out here that they mean different things by one name. */
public final class NameService {

    private static final int LONGEST_VALUE = 1_024;

    private final NodeClient node;

    public NameService(NodeClient node) {
        this.node = node;
    }

    /** Notes what a session means by some names, until it ends. A repeated request changes nothing. */
    public Result<Result.Done> use(String session, UseNamesRequest body, RequestContext request) {
        var fields = new RequestValidation();
        var id = fields.read("session", session, SessionId::parse);
        var uses = fields.list("uses", body.uses(), NameUse.MOST, (place, use) -> read(place, use, fields)).stream()
                .flatMap(List::stream)
                .toList();
        fields.check();
        var result = node.command(new Command.UseNames(id.orElseThrow(), uses), request);
        if (result instanceof Result.Failed<Result.Done> failed
                && failed.problem().type().equals(ProblemType.NAME_IN_USE.urn())) {
            markRefused(id.orElseThrow(), uses, request.ofService());
        }
        return result;
    }

    /** The firings that the session skips from now on may turn out to be missed. If this fails, it soon asks again. */
    private void markRefused(SessionId session, List<NameUse> uses, RequestContext own) {
        var missing = node.read(
                Consistency.LOCAL,
                state -> uses.stream()
                        .filter(use -> use.kind() == NameUse.Kind.SCHEDULE && !state.uses(session, use))
                        .map(use -> JobMarks.refused(new JobName(use.name()), use.value()))
                        .filter(mark -> !state.uses(session, mark))
                        .toList(),
                own);
        if (missing instanceof Answer.Done<List<NameUse>> marks && !marks.value().isEmpty()) {
            node.command(new Command.UseNames(session, marks.value()), own);
        }
    }

    private static Optional<List<NameUse>> read(String place, UseNamesRequest.Use use, RequestValidation fields) {
        var kind = fields.readRequired(place + "kind", use.kind(), NameService::kind);
        var name = use.name().isEmpty()
                ? fields.readRequired(place + "name", use.name(), JobName::new)
                : fields.readNew(place + "name", use.name().get(), JobName::new);
        var value = fields.readRequired(place + "value", use.value().filter(text -> !text.isEmpty()), text -> text);
        value.ifPresent(text -> fields.text(place + "value", text, LONGEST_VALUE));
        return fields.isValid()
                ? Optional.of(kind.orElseThrow().apply(name.orElseThrow(), value.orElseThrow()))
                : Optional.empty();
    }

    /** Returns what a name and a value of this kind are stored as. */
    private static BiFunction<JobName, String, List<NameUse>> kind(String text) {
        return switch (text) {
            case "job" -> as(NameUse.Kind.JOB);
            case "election" -> as(NameUse.Kind.ELECTION);
            case "lock" -> as(NameUse.Kind.LOCK);
            case "schedule" -> as(NameUse.Kind.SCHEDULE);
            case "unscheduled" -> as(NameUse.Kind.UNSCHEDULED);
            case "cumulative" -> as(NameUse.Kind.CUMULATIVE);
            case "turned_off" -> (job, value) ->
                    List.of(new NameUse(NameUse.Kind.UNSCHEDULED, job.text(), value), JobMarks.turnedOff(job));
            case "punctual" -> (job, value) -> List.of(JobMarks.punctual(job));
            default -> throw new IllegalArgumentException(
                    "must be job, election, lock, schedule, unscheduled, turned_off, cumulative or punctual");
        };
    }

    private static BiFunction<JobName, String, List<NameUse>> as(NameUse.Kind kind) {
        return (name, value) -> List.of(new NameUse(kind, name.text(), value));
    }
}
