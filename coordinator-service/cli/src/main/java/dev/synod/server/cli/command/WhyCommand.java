package dev.synod.server.cli.command;

import dev.synod.api.Explanation;
import dev.synod.server.cli.http.HttpReply;
import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.output.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Explains why a lock is not free, a candidate does not lead, or a job did not run. */
@Command(
        name = "why",
        description = {
            "Explains why a lock is not free, who leads an election and why, why a job did not run or ran twice, "
                    + "or who owns the keys of a group of partitions, and what you can do."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:explained", "69:no instance answered", "77:the instance refused; the message says why"},
        footer = {
            "",
            "Examples:",
            "  synod why lock ledger",
            "  synod why election reports",
            "  synod why partition tenants",
            "  synod why job billing.invoices --firing 2026-12-24T03:00:00Z"
        })
public final class WhyCommand extends PrintingCommand {

    private static final List<String> KINDS = List.of("lock", "election", "job", "partition");
    private static final Duration WITHIN = Duration.ofSeconds(10);

    @Parameters(
            index = "0",
            paramLabel = "KIND",
            completionCandidates = Kinds.class,
            description = "lock, election, job or partition")
    private String kind = "";

    @Parameters(index = "1", paramLabel = "NAME", description = "its name")
    private String name = "";

    @Option(
            names = "--firing",
            paramLabel = "TIME",
            description = "of a job: the time at which the run was due, with Z or an offset (default: the newest run)")
    private Optional<String> firing = Optional.empty();

    @Override
    public Integer call() throws IOException {
        if (!KINDS.contains(kind)) {
            throw new ParameterException(
                    spec().commandLine(), "KIND must be lock, election, job or partition, not " + kind);
        }
        print(explanation(instance()), Explanation.class, why -> page(why, terminal()) + elsewhere(why));
        return 0;
    }

    /** Without a quorum, an instance still explains what it knows. */
    private HttpReply explanation(InstanceClient instance) throws IOException {
        var path = "/v1/" + kind + "s/" + encoded(name) + "/explanation?consistency=";
        var due = firing.map(time -> "&firing=" + encoded(time)).orElse("");
        var newest = instance.get(path + "linearizable" + due, WITHIN);
        if (newest.status() != 503 && newest.status() != 504) {
            return newest;
        }
        err().println("synod: this may be out of date: " + newest.summary());
        return instance.get(path + "local" + due, WITHIN);
    }

    /** The commands in the answer name no instance, so they would ask another one. */
    private String elsewhere(Explanation explanation) {
        boolean hasCommands = explanation.reasons().stream()
                .anyMatch(reason -> reason.remedy().orElse("").contains("synod "));
        return hasCommands && spec().commandLine().getParseResult().hasMatchedOption("--url")
                ? "\nAdd --url " + instance().url() + " to the commands above.\n"
                : "";
    }

    /** The answer, then each reason with what one can do. */
    static String page(Explanation explanation, Terminal terminal) {
        var answer = terminal.wrapped("", explanation.answer());
        var text = new StringBuilder(terminal.styled(Terminal.Style.STRONG, answer)).append("\n");
        explanation.reasons().forEach(reason -> {
            text.append('\n').append(terminal.wrapped("", reason.text())).append('\n');
            reason.remedy().ifPresent(remedy ->
                    text.append(terminal.wrapped("  → ", remedy).replace("\n  → ", "\n    ")).append('\n'));
        });
        return text.toString();
    }

    /** The values of KIND, for the completion. */
    static final class Kinds implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return KINDS.iterator();
        }
    }
}
