package dev.synod.service;

import dev.synod.api.UseNamesRequest;
import dev.synod.coordination.Command;
import dev.synod.coordination.NameUse;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.SessionId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        var given = body.uses().orElse(List.of());
        if (body.uses().isEmpty()) {
            fields.reject("uses", "is required");
        } else if (given.size() > NameUse.MOST) {
            fields.reject("uses", "must have at most " + NameUse.MOST + " entries");
        }
        var uses = new ArrayList<NameUse>();
        for (int i = 0; i < given.size(); i++) {
            var use = given.get(i);
            if (use == null) {
                fields.reject("uses[" + i + "]", "must be an object");
            } else {
                read("uses[" + i + "].", use, fields).ifPresent(uses::add);
            }
        }
        fields.check();
        return node.command(new Command.UseNames(id.orElseThrow(), uses), request);
    }

    private static Optional<NameUse> read(String place, UseNamesRequest.Use use, RequestValidation fields) {
        var kind = fields.readRequired(place + "kind", use.kind(), NameService::kind);
        var name = use.name().isEmpty()
                ? fields.readRequired(place + "name", use.name(), JobName::new)
                : fields.readNew(place + "name", use.name().get(), JobName::new);
        var value = fields.readRequired(place + "value", use.value().filter(text -> !text.isEmpty()), text -> text);
        value.ifPresent(text -> fields.text(place + "value", text, LONGEST_VALUE));
        return fields.isValid()
                ? Optional.of(new NameUse(kind.orElseThrow(), name.orElseThrow().text(), value.orElseThrow()))
                : Optional.empty();
    }

    private static NameUse.Kind kind(String text) {
        return switch (text) {
            case "job" -> NameUse.Kind.JOB;
            case "election" -> NameUse.Kind.ELECTION;
            case "lock" -> NameUse.Kind.LOCK;
            case "schedule" -> NameUse.Kind.SCHEDULE;
            case "unscheduled" -> NameUse.Kind.UNSCHEDULED;
            case "cumulative" -> NameUse.Kind.CUMULATIVE;
            default ->
                throw new IllegalArgumentException("must be job, election, lock, schedule, unscheduled or cumulative");
        };
    }
}
