package dev.synod.server.cli.command;

import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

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
public final class JobsCommand extends ListingCommand {

    JobsCommand() {
        super("jobs");
    }

    @Override
    TextTable heads() {
        return new TextTable("JOB", "NEWEST FIRING", "STATE", "PAUSED BY", "REASON");
    }

    @Override
    void row(TextTable table, JsonNode job) {
        table.row(
                TextTable.text(job.path("job")),
                TextTable.text(job.path("newest").path("firing")),
                TextTable.text(job.path("newest").path("state")),
                TextTable.text(job.path("paused").path("by")),
                TextTable.text(job.path("paused").path("reason")));
    }

    @Override
    String nothing() {
        return "No job has run yet.";
    }

    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        var runs = instance.get("/v1/jobs/" + encoded(one) + "/runs?limit=20", WITHIN).orRefuse().json();
        print(runs, () -> {
            var table = new TextTable("FIRING", "STATE", "RUNNER", "ATTEMPT", "STARTED", "DETAIL");
            runs.path("runs").forEach(run -> table.row(
                    TextTable.text(run.path("firing")),
                    TextTable.text(run.path("state")),
                    TextTable.text(run.path("runner")),
                    run.path("attempt").asString() + " of " + run.path("maxAttempts").asString(),
                    Age.since(run.path("claimedAt")) + " ago",
                    TextTable.text(run.path("detail"))));
            return table.isEmpty() ? "The job " + one + " has no runs.\n" : table.fitting(terminal());
        });
    }

    private static void warnIfUnknown(InstanceCommand verb, String job) throws IOException {
        if (verb.isShownEmpty("/v1/jobs/" + encoded(job) + "/runs?limit=1", "runs")) {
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
            instance().put(pause(job), Map.of("reason", reason.text()), WITHIN).orRefuse();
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
