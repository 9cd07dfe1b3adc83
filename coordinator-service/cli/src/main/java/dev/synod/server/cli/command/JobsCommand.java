package dev.synod.server.cli.command;

import dev.synod.api.Firing;
import dev.synod.api.FiringPage;
import dev.synod.api.InstantText;
import dev.synod.api.Job;
import dev.synod.api.JobPage;
import dev.synod.api.JobPause;
import dev.synod.api.PauseRequest;
import dev.synod.api.ProblemType;
import dev.synod.api.Run;
import dev.synod.api.RunPage;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Age;
import dev.synod.server.cli.output.TextTable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows the jobs that run once in the whole cluster, or the firings of one; asks for runs. */
@Command(
        name = "jobs",
        description = {
            "Shows the jobs that run once in the whole cluster, with their newest run, and what they have missed.",
            "",
            "With a name, it shows the newest firings of this job: each attempt, and those that were missed or are "
                    + "requested. Synod knows a job as soon as an application has declared it or claimed a run of "
                    + "it, or somebody has paused it."
        },
        synopsisSubcommandLabel = "[run | cancel | abort | forget]",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {
            "",
            "Examples:",
            "  synod jobs --prefix billing.",
            "  synod jobs run billing.invoices",
            "  synod why job billing.invoices"
        },
        subcommands = {JobRunCommand.class, JobsCommand.Cancel.class, JobAbortCommand.class, JobsCommand.Forget.class})
public final class JobsCommand extends ListingCommand<JobPage> {

    JobsCommand() {
        super("jobs", JobPage.class);
    }

    @Override
    TextTable heads() {
        return new TextTable("JOB", "NEWEST FIRING", "STATE", "BEGAN", "TOOK", "MISSED", "PAUSED BY", "REASON");
    }

    @Override
    void addRows(TextTable table, JobPage page) {
        page.jobs().forEach(job -> table.row(
                job.job(),
                job.newest().map(Run::firing),
                job.overdueSince().isPresent() ? "overdue" : job.newest().map(Run::state),
                job.newest().map(JobsCommand::began),
                job.newest().map(JobsCommand::took),
                Optional.of(job.missed()).filter(count -> count > 0),
                job.paused().map(JobPause::by),
                job.paused().map(JobPause::reason)));
    }

    private static String began(Run run) {
        return Age.since(run.claimedAt()) + " ago";
    }

    private static String took(Run run) {
        return run.finishedAt()
                .map(end -> Duration.between(run.claimedAt(), end))
                .map(time -> time.toSeconds() == 0 ? time.toMillis() + "ms" : Age.text(time))
                .orElseGet(() -> Age.since(run.claimedAt()) + " so far");
    }

    @Override
    Optional<String> next(JobPage page) {
        return page.next();
    }

    @Override
    String nothing() {
        return "No job has run yet.";
    }

    /** Programs get the runs, as they are stored. */
    @Override
    void showOne(InstanceClient instance, String one) throws IOException {
        var reply = instance.get(path(one) + (isJson() ? "/runs" : "/firings") + "?limit=20", WITHIN);
        print(reply, FiringPage.class, page -> {
            var table = new TextTable("FIRING", "STATE", "RUNNER", "ATTEMPT", "BEGAN", "TOOK", "DETAIL");
            page.firings().forEach(firing -> addRows(table, firing));
            return table.isEmpty() ? "The job " + one + " has no runs.\n" : table.fitting(terminal());
        });
    }

    private static void addRows(TextTable table, Firing firing) {
        firing.waiting().ifPresent(request -> table.row(
                firing.firing(),
                request.retry() > 0 ? "retry " + request.retry() : "requested",
                "", "", "", "",
                request.by()
                        .map(by -> "by " + by + request.reason().map(text -> ": " + text).orElse(""))
                        .orElseGet(() -> "in " + Age.until(request.notBefore()))));
        if (firing.state() == Firing.State.missed) {
            var cause = firing.cause().map(why -> why.name().replace('_', ' '));
            table.row(firing.firing(), firing.state(), "", "", "", "", cause);
        }
        Stream.concat(firing.run().stream(), firing.earlier().reversed().stream()).forEach(run -> table.row(
                run.firing(), run.state(), run.runner(), run.attempt(), began(run), took(run), run.detail()));
    }

    private static void warnIfUnknown(InstanceCommand verb, String job) throws IOException {
        var newest = verb.readForHint(path(job) + "/runs?limit=1", RunPage.class);
        if (newest.filter(page -> page.runs().isEmpty()).isPresent()) {
            verb.out().println("This job has no runs. Is its name right? synod jobs lists all jobs.");
        }
    }

    static String path(String job) {
        return "/v1/jobs/" + encoded(job);
    }

    private static String pause(String job) {
        return path(job) + "/pause";
    }

    /** Cancels a request or retry. */
    @Command(
            name = "cancel",
            description = "Cancels the request or retry that waits for a firing. A run that has begun goes on.",
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                " 0:nothing waits for this firing",
                "69:no instance answered",
                "77:the instance refused; the message says why"
            },
            footer = {"", "Example: synod jobs cancel billing.invoices --firing 2026-12-24T03:00:00Z"})
    static final class Cancel extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "JOB", description = "the job's name")
        private String job = "";

        @Option(names = "--firing", required = true, paramLabel = "TIME", description = "as synod jobs JOB shows it")
        private String firing = "";

        @Override
        public Integer call() throws IOException {
            instance().delete(path(job) + "/run-requests/" + encoded(inUtc()), WITHIN).orRefuse();
            out().println("No request or retry of " + job + " waits for " + inUtc() + ".");
            return 0;
        }

        /** The slash of a zone cannot be part of a path. */
        private String inUtc() {
            try {
                return InstantText.parse(firing).toString();
            } catch (IllegalArgumentException unreadable) {
                throw new ParameterException(spec().commandLine(), "--firing " + unreadable.getMessage(), unreadable);
            }
        }
    }

    /** Deletes a job. */
    @Command(
            name = "forget",
            description = {
                "Deletes a job that was removed on purpose: its schedule, runs and requests, and so its problems.",
                "",
                "If an instance still has the job, it goes on with its next firing. No firing runs twice."
            },
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {" 0:forgotten", "69:no instance answered", "77:the instance refused; the message says why"},
            footer = {"", "Example: synod jobs forget billing.invoices"})
    static final class Forget extends InstanceCommand {

        @Parameters(index = "0", paramLabel = "JOB", description = "the job's name")
        private String job = "";

        @Override
        public Integer call() throws IOException {
            var known = readForHint(path(job));
            instance().delete(path(job), WITHIN).orRefuse();
            int instances = known.flatMap(reply -> reply.ifReadable(Job.class)).map(Job::instances).orElse(0);
            out().println(known.filter(reply -> reply.status() == ProblemType.NOT_FOUND.status()).isPresent()
                    ? "Synod knows no job " + job + ". Is its name right? synod jobs lists all jobs."
                    : "Forgot the job " + job + (instances > 0 ? ". Instances still have it, so it goes on." : "."));
            return 0;
        }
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
