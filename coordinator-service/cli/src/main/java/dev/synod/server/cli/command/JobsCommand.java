package dev.synod.server.cli.command;

import dev.synod.api.JobPage;
import dev.synod.api.JobPause;
import dev.synod.api.PauseRequest;
import dev.synod.api.Run;
import dev.synod.api.RunPage;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows the jobs that run once in the whole cluster, or the runs of one. */
@Command(
        name = "jobs",
        description = {
            "Shows the jobs that run once in the whole cluster, with their newest run, and which are paused.",
            "",
            "With a name, it shows the newest runs of this job. Synod knows a job as soon as an application has "
                    + "claimed a run of it, or somebody has paused it."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {"", "Examples:", "  synod jobs --prefix billing.", "  synod why job billing.invoices"})
public final class JobsCommand extends ListingCommand<JobPage> {

    JobsCommand() {
        super("jobs", JobPage.class);
    }

    @Override
    TextTable heads() {
        return new TextTable("JOB", "NEWEST FIRING", "STATE", "PAUSED BY", "REASON");
    }

    @Override
    void addRows(TextTable table, JobPage page) {
        page.jobs().forEach(job -> table.row(
                job.job(),
                job.newest().map(Run::firing),
                job.newest().map(Run::state),
                job.paused().map(JobPause::by),
                job.paused().map(JobPause::reason)));
    }

    @Override
    Optional<String> next(JobPage page) {
        return page.next();
    }

    @Override
    String nothing() {
        return "No job has run yet.";
    }

    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        print(instance.get("/v1/jobs/" + encoded(one) + "/runs?limit=20", WITHIN), RunPage.class, page -> {
            var table = new TextTable("FIRING", "STATE", "RUNNER", "ATTEMPT", "STARTED", "DETAIL");
            page.runs().forEach(run -> table.row(
                    run.firing(),
                    run.state(),
                    run.runner(),
                    run.attempt() + " of " + run.maxAttempts(),
                    Age.since(run.claimedAt()) + " ago",
                    run.detail()));
            return table.isEmpty() ? "The job " + one + " has no runs.\n" : table.fitting(terminal());
        });
    }

    private static void warnIfUnknown(InstanceCommand verb, String job) throws IOException {
        var newest = verb.readForHint("/v1/jobs/" + encoded(job) + "/runs?limit=1", RunPage.class);
        if (newest.filter(page -> page.runs().isEmpty()).isPresent()) {
            verb.out().println("This job has no runs. Is its name right? synod jobs lists all jobs.");
        }
    }

    private static String pause(String job) {
        return "/v1/jobs/" + encoded(job) + "/pause";
    }

    /** Pauses a job. */
    @Command(
            name = "pause",
            description = {
                "Pauses a job in the whole cluster: no application begins a run of it until you resume it.",
                "",
                "Runs that have begun go on. Firings that are due meanwhile are not made up for.",
                "Applications log the reason, and synod jobs shows it."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {" 0:paused", "69:no instance answered", "77:the instance refused; the message says why"},
            footer = {"", "Example: synod pause billing.invoices --reason 'the printer is on fire'"})
    public static final class Pause extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "JOB", description = "the job's name; synod jobs lists them")
        private String job = "";

        @Mixin
        private ReasonOption reason = new ReasonOption();

        @Override
        public Integer call() throws IOException {
            instance().put(pause(job), new PauseRequest(Optional.of(reason.text())), WITHIN).orRefuse();
            out().println("paused " + job);
            warnIfUnknown(this, job);
            return 0;
        }
    }

    /** Resumes a job. */
    @Command(
            name = "resume",
            description = "Ends the pause of a job. Its next firing runs again.",
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:the job is not paused",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod resume billing.invoices"})
    public static final class Resume extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "JOB", description = "the job's name")
        private String job = "";

        @Override
        public Integer call() throws IOException {
            instance().delete(pause(job), WITHIN).orRefuse();
            out().println("resumed " + job);
            warnIfUnknown(this, job);
            return 0;
        }
    }
}
