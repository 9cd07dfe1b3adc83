package dev.synod.server.cli.command;

import dev.synod.api.AbortRequest;
import dev.synod.api.AbortedCalls;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Ends the calls of a job that hang. */
@Command(
        name = "abort",
        description = {
            "Tells the instances to interrupt the runs of a job, and the calls that they have reported as hung.",
            "",
            "A run fails when its thread has ended, so that no retry begins beside it. Does not wait for that."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:the instances are told, or nothing runs",
            "69:no instance answered",
            "77:the instance refused; the message says why"
        },
        footer = {"", "Example: synod jobs abort billing.invoices"})
final class JobAbortCommand extends PrintingCommand {

    @Parameters(index = "0", paramLabel = "JOB", description = "the job's name, as synod doctor shows it")
    private String job = "";

    @Option(
            names = "--force",
            description = "the runs fail at once and are not retried; the next one may begin beside their threads")
    private boolean force;

    @Override
    public Integer call() throws IOException {
        var body = new AbortRequest(Optional.of(force));
        var reply = instance().post(JobsCommand.path(job) + "/abort", body, ListingCommand.WITHIN).orRefuse();
        print(reply, AbortedCalls.class, aborted -> aborted.calls().isEmpty()
                ? "No run of " + job + " is in progress, and no call is reported as hung.\n"
                : aborted.calls().stream().map(this::line).collect(Collectors.joining()) + next());
        return 0;
    }

    private String line(AbortedCalls.Call call) {
        return "Told " + call.session() + " to interrupt " + call.what() + ".\n";
    }

    private String next() {
        return force
                ? "The job is free. A thread that ignores the interrupt works on until its instance ends.\n"
                : "synod why job " + job + " shows how it goes.\n";
    }
}
