package dev.synod.server.cli.command;

import dev.synod.api.Job;
import dev.synod.api.RunRequest;
import dev.synod.api.StartRunRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Asks for a run of a job. */
@Command(
        name = "run",
        description = {
            "Asks that one instance runs a job now, or one of its firings again. Does not wait for the run.",
            "",
            "A repeated firing keeps its time. The request waits while no instance runs, or another run is in its way."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:requested",
            "69:no instance answered; look at synod jobs JOB before you try again",
            "77:the instance refused; the message says why"
        },
        footer = {"", "Example: synod jobs run billing.invoices --firing 2026-12-24T03:00:00Z"})
final class JobRunCommand extends PrintingCommand {

    @Parameters(index = "0", paramLabel = "JOB", description = "the job's name; synod jobs lists them")
    private String job = "";

    @Option(
            names = "--firing",
            paramLabel = "TIME",
            description = "the time at which the run was due, with Z or an offset (default: now, as a run of its own)")
    private Optional<String> firing = Optional.empty();

    @Option(names = "--force", description = "also if this firing has succeeded, or is of an earlier schedule")
    private boolean force;

    @Option(names = "--reason", paramLabel = "TEXT", description = "why, at most 256 characters")
    private Optional<String> reason = Optional.empty();

    @Override
    public Integer call() throws IOException {
        var path = JobsCommand.path(job);
        var body = new StartRunRequest(firing, Optional.of(force), reason);
        var key = UUID.randomUUID().toString();
        var reply = instance().postOnce(path + "/run-requests", body, key, ListingCommand.WITHIN).orRefuse();
        boolean isAlone = !isJson() && readForHint(path, Job.class).filter(seen -> seen.instances() == 0).isPresent();
        var next = isAlone
                ? "No instance has declared the job, so it waits until one does."
                : "synod jobs " + job + " shows how it goes.";
        print(reply, RunRequest.class, made -> "Requested a run of " + job + " for " + made.firing() + ".\n" + next
                + "\n");
        return 0;
    }
}
