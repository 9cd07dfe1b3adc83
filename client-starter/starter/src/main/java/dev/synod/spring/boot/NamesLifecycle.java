package dev.synod.spring.boot;

import dev.synod.api.ProblemType;
import dev.synod.client.StartPolicy;
import dev.synod.client.SynodException;
import dev.synod.client.internal.SessionNames;
import dev.synod.spring.advisor.SynodAdvisors;
import dev.synod.spring.internal.call.NameTemplate;
import dev.synod.spring.internal.call.PhasedLifecycle;
import dev.synod.spring.internal.job.RenamedJobs;
import dev.synod.spring.internal.leader.ElectionParticipation;
import dev.synod.spring.internal.wiring.ElectionUser;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;

/**
 * Stops the start if another application uses one of this one's jobs or elections, or if the cluster is too old. It
 * comes right after the session is opened, and before any job runs or the process stands in an election.
 */
final class NamesLifecycle extends PhasedLifecycle {

    private final SessionNames names;
    private final SynodAdvisors advice;
    private final ObjectProvider<ElectionUser> others;
    private final RenamedJobs renamed;
    private final StartPolicy start;

    NamesLifecycle(
            SessionNames names,
            SynodAdvisors advice,
            ObjectProvider<ElectionUser> others,
            RenamedJobs renamed,
            StartPolicy start) {
        super(SessionLifecycle.PHASE + 1);
        this.names = names;
        this.advice = advice;
        this.others = others;
        this.renamed = renamed;
        this.start = start;
    }

    @Override
    protected void begin() {
        var jobs = advice.jobNames();
        var elections = Stream.concat(
                        advice.elections().all().stream().map(ElectionParticipation::name),
                        others.stream().flatMap(other -> other.elections().stream()))
                .toList();
        Stream.concat(
                        advice.runner().names().stream().map(names.naming()::job),
                        elections.stream().map(names.naming()::election))
                .forEach(NamesLifecycle::requireName);
        names.expect(jobs, elections);
        names.leaveToElections(advice.leaderJobNames());
        if (start != StartPolicy.LAZY) {
            check();
            renamed.refuse(advice.jobs());
        }
        names.keep();
    }

    private static void requireName(String name) {
        if (!NameTemplate.isName(name)) {
            throw new InvalidSettingException(
                    "synod.client.namespace makes the name " + name + " longer than 200 characters",
                    "Shorten the namespace, or give the job or election a shorter name.");
        }
    }

    private void check() {
        try {
            names.check();
        } catch (SynodException.Refused refused) {
            throw new InvalidSettingException(
                    refused.problem().detail().replaceFirst("\\.$", ""),
                    refused.type() == ProblemType.NOT_UPGRADED
                            ? "Start this application again after synod upgrade --finish."
                            : "Choose one of these remedies, and start this application again.");
        }
    }

    @Override
    protected void end() {
        // The names end with the session.
    }
}
