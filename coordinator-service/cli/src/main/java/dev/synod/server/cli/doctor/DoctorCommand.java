package dev.synod.server.cli.doctor;

import dev.synod.server.cli.http.InstanceOptions;
import dev.synod.server.cli.output.OutputOptions;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Looks for what is wrong with a cluster, and says what to do. */
@Command(
        name = "doctor",
        description = {
            "Checks a cluster: its quorum, releases, disks and clocks, and whatever its instances report as a problem, "
                    + "such as a lock that is held for too long. Each problem comes with what you can do.",
            "",
            "An instance knows its own disk and clock, and the president knows most. To check all, name them all."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:all is well",
            " 1:there are problems",
            "77:an instance refused; the message says why"
        },
        footer = {"", "Example: synod doctor --url http://10.0.0.1:7171 --url http://10.0.0.2:7171"})
public final class DoctorCommand implements Callable<Integer> {

    /** Long enough to tell a wrong clock from a slow network. */
    private static final long CLOCK_NANOS = 1_000_000_000;

    /** The page shows at most this many problems of one kind. */
    private static final int SHOWN = 10;

    @Mixin
    private InstanceOptions cluster = new InstanceOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "port of an instance's metrics, if they are not at the API's port (default ${DEFAULT-VALUE})")
    private int metricsPort = 7173;

    @Override
    public Integer call() {
        var instances = cluster.instance().each();
        var before = instances.stream().map(instance -> Metrics.of(instance, metricsPort)).toList();
        if (before.stream().anyMatch(metrics -> metrics.isPresent())) {
            LockSupport.parkNanos(CLOCK_NANOS);
        }
        var findings = new ArrayList<Finding>();
        for (int i = 0; i < instances.size(); i++) {
            for (var finding : new InstanceCheck(instances.get(i), metricsPort, before.get(i)).run()) {
                if (!findings.contains(finding)) { // several instances may report the same lock
                    findings.add(finding);
                }
            }
        }
        findings.sort((one, other) -> other.severity().compareTo(one.severity()));
        output.print(json(findings), () -> page(findings, Terminal.ofThisProcess()));
        return findings.stream().allMatch(finding -> finding.severity() == Finding.Severity.OK) ? 0 : ExitCode.FAILED;
    }

    static String page(List<Finding> findings, Terminal terminal) {
        long problems = findings.stream()
                .filter(finding -> finding.severity() != Finding.Severity.OK)
                .count();
        var summary = problems == 0 ? "All is well." : problems == 1 ? "1 problem." : problems + " problems.";
        var page = new StringBuilder();
        var counts = new TreeMap<String, Integer>();
        for (var finding : findings) {
            int number = finding.severity() == Finding.Severity.OK ? 0 : counts.merge(finding.code(), 1, Integer::sum);
            if (number <= SHOWN) {
                page.append(finding.lines(terminal));
            }
        }
        counts.values().removeIf(count -> count <= SHOWN);
        counts.forEach((code, count) ->
                page.append("\nNot shown: " + (count - SHOWN) + " more of " + code + ". --output json has all."));
        return page + "\n" + terminal.styled(Terminal.Style.STRONG, summary) + "\n";
    }

    private static JsonNode json(List<Finding> findings) {
        var json = JsonNodeFactory.instance.objectNode();
        var list = json.putArray("findings");
        for (var finding : findings) {
            var one = list.addObject();
            one.put("severity", finding.severity().toString());
            one.put("code", finding.code());
            one.put("text", finding.text());
            finding.remedy().ifPresent(remedy -> one.put("remedy", remedy));
        }
        return json;
    }
}
