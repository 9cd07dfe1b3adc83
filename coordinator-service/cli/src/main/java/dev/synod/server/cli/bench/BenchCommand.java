package dev.synod.server.cli.bench;

import dev.synod.server.cli.http.InstanceClient;
import dev.synod.server.cli.http.InstanceOptions;
import dev.synod.server.cli.output.OutputOptions;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.server.cli.process.StopSignal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** Measures how many requests a cluster answers, and how long they take. */
@Command(
        name = "bench",
        description = {
            "Measures how many requests a second a cluster answers, and how long they take.",
            "",
            "Each workload runs twice. First the clients send each request as soon as the last one is answered: that "
                    + "shows how many are possible. Then they send 70 %% of that at a steady rate, and the time of "
                    + "each request counts from the moment at which it was due. So if the cluster pauses, all "
                    + "requests that it delays take longer.",
            "",
            "The workloads:",
            "  locks        each client acquires and releases a lock of its own",
            "  contended    all clients acquire and release the same lock",
            "  writes       each client publishes events of 256 bytes",
            "  reads        each client reads a lock, and gets its newest state",
            "  local-reads  each client reads a lock as its instance knows it",
            "",
            "Other clients wait longer meanwhile. At the end, bench removes what it created. Only the cluster's "
                    + "own topics, such as synod.locks, keep its events in place of older ones, and so does an archive."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "  0:measured",
            "  1:all requests of a measurement were refused or failed, or the file of --plot cannot be written",
            " 69:an instance did not answer",
            " 77:an instance refused the clients; the message says why",
            "143:stopped"
        },
        footer = {"", "Example: synod bench locks writes --url http://10.0.0.1:7171 --url http://10.0.0.2:7171"})
public final class BenchCommand implements Callable<Integer> {

    /** The part of the highest rate that a cluster should bear without long queues. */
    private static final double STEADY = 0.7;

    private static final Duration LONGEST = Duration.ofHours(1);
    private static final int MANY_CLIENTS = 200;

    /** Sessions are opened one by one, and the first must still last until the end. */
    private static final Duration TO_OPEN = Duration.ofMillis(50);

    @Parameters(
            arity = "0..*",
            paramLabel = "WORKLOAD",
            completionCandidates = Workloads.class,
            description = "what to measure (default: all workloads, one after the other)")
    private List<String> workloads = List.of();

    @Mixin
    private InstanceOptions cluster = new InstanceOptions();

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "16",
            description = "number of clients, spread over the instances (default ${DEFAULT-VALUE})")
    private int clients;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "10s",
            description = "length of each measurement (default ${DEFAULT-VALUE})")
    private Duration lasts = Duration.ZERO;

    @Option(
            names = "--warm-up",
            paramLabel = "DURATION",
            defaultValue = "5s",
            description = "how long each workload runs before it is measured (default ${DEFAULT-VALUE})")
    private Duration warmUp = Duration.ZERO;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "requests per second of the steady load (default: 70 %% of the highest rate)")
    private Optional<Integer> rate = Optional.empty();

    @Option(names = "--plot", paramLabel = "FILE", description = "also writes charts to this Markdown file")
    private Optional<Path> plot = Optional.empty();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws Exception {
        check(clients >= 1 && clients <= 10_000, "--clients must be from 1 to 10000");
        check(rate.orElse(1) >= 1 && rate.orElse(1) <= 1_000_000, "--rate must be from 1 to 1000000");
        check(lasts.isPositive() && lasts.compareTo(LONGEST) <= 0, "--for must be more than 0s and at most 1h");
        check(!warmUp.isNegative() && warmUp.compareTo(LONGEST) <= 0, "--warm-up must be at most 1h");
        check(plot.map(BenchCommand::isWritable).orElse(true), "--plot must be a file in a folder that you may write");
        var wanted = wanted();
        var instances = cluster.instance().each();
        return StopSignal.interrupts(() -> run(wanted, instances));
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }

    private static boolean isWritable(Path file) {
        var folder = file.toAbsolutePath().getParent();
        return folder != null
                && Files.isDirectory(folder)
                && !Files.isDirectory(file)
                && Files.isWritable(Files.exists(file) ? file : folder);
    }

    private List<Workload> wanted() {
        var known = List.of(Workload.values());
        for (var name : workloads) {
            check(known.stream().anyMatch(workload -> workload.toString().equals(name)),
                    "'" + name + "' is not a workload. Write " + joined(known));
        }
        return workloads.isEmpty()
                ? known
                : known.stream().filter(workload -> workloads.contains(workload.toString())).toList();
    }

    private static String joined(List<?> parts) {
        return parts.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private int run(List<Workload> wanted, List<InstanceClient> instances) throws IOException {
        var all = lasts.multipliedBy(2).plus(warmUp).multipliedBy(wanted.size());
        tell("puts as much load as it can on " + joined(instances.stream().map(InstanceClient::url).toList()) + " for "
                + all.toSeconds() + " s: " + clients + (clients == 1 ? " client; " : " clients; ") + joined(wanted));
        tell("other clients wait longer meanwhile. Ctrl-C ends it, and removes what it created");
        var group = new BenchClients(instances);
        try {
            if (clients > MANY_CLIENTS) {
                tell("to open and close " + clients + " sessions takes more time");
            }
            group.open(clients, all.plusMinutes(1).plus(TO_OPEN.multipliedBy(clients)), this::tell);
            return measure(wanted, group, instances.getFirst());
        } catch (InterruptedException | InterruptedIOException stopped) {
            return ExitCode.STOPPED;
        } finally {
            StopSignal.regardless(group::cleanUp).ifPresent(why ->
                    tell("something named " + group.name() + " is left in the cluster: " + why));
        }
    }

    private int measure(List<Workload> wanted, BenchClients group, InstanceClient first) throws InterruptedException {
        boolean isTable = !output.isJson();
        var before = CommandTimes.of(first);
        var results = new ArrayList<WorkloadResult>();
        print(isTable ? WorkloadResult.headings() : "");
        for (var workload : wanted) {
            var result = measure(workload, group);
            results.add(result);
            print(isTable ? result.row() : "");
            tellProblems(result);
        }
        var inside = CommandTimes.of(first).since(before);
        print(isTable ? explain(inside, first) : json(results, inside) + "\n");
        boolean isPlotted = plot.isEmpty() || writePlots(plot.get(), results);
        return isPlotted && results.stream().allMatch(WorkloadResult::isMeasured) ? 0 : ExitCode.FAILED;
    }

    /** Returns false if it fails. An {@link IOException} would mean that an instance did not answer. */
    private boolean writePlots(Path file, List<WorkloadResult> results) {
        try {
            Files.writeString(file, Plots.of(results, clients));
            return true;
        } catch (IOException unwritable) {
            tell("cannot write the charts to " + file + ": " + unwritable.getMessage()
                    + ". The printed results are complete. For charts, name another file in --plot");
            return false;
        }
    }

    private WorkloadResult measure(Workload workload, BenchClients group) throws InterruptedException {
        group.run(workload, new Load(warmUp, Load.REAL)::closedLoop);
        var most = group.run(workload, new Load(lasts, Load.REAL)::closedLoop);
        double perSecond = rate.map(Integer::doubleValue).orElse(Math.max(1, STEADY * most.perSecond()));
        var load = new Load(lasts, Load.REAL);
        var steady = group.run(workload, request -> load.openLoop(perSecond, request));
        return new WorkloadResult(workload, most, perSecond, steady);
    }

    private void tellProblems(WorkloadResult result) {
        result.most().firstProblem().or(result.steady()::firstProblem)
                .ifPresent(first -> tell(result.workload() + ": the first request without success: " + first));
        if (!result.isRateReached()) {
            tell(result.workload() + ": " + result.steady().unsent() + " requests were not sent, because all clients"
                    + " still waited for answers. Use a lower --rate, or more --clients");
        }
    }

    private static String explain(Map<CommandTimes.Part, Double> inside, InstanceClient first) {
        var text = new StringBuilder("\nTimes in ms at RATE/S, from the moment at which a request was due.\n");
        if (!inside.isEmpty()) {
            text.append("\nMean time of a command inside ").append(first.url()).append(", in ms.\n");
            text.append("It is of the whole run, with the warm-up and the full load:\n");
            inside.forEach((part, millis) -> text.append(String.format(Locale.ROOT, "%8.2f  %s%n", millis, part)));
        }
        return text.toString();
    }

    private String json(List<WorkloadResult> results, Map<CommandTimes.Part, Double> inside) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("clients", clients);
        fields.put("seconds", lasts.toMillis() / 1e3);
        fields.put("workloads", results.stream().map(WorkloadResult::json).toList());
        var means = new LinkedHashMap<String, Double>();
        inside.forEach((part, millis) -> means.put(part.name().toLowerCase(Locale.ROOT), millis));
        fields.put("insideMillis", means);
        return JsonMapper.builder().build().writeValueAsString(fields);
    }

    private void print(String text) {
        spec.commandLine().getOut().print(text);
        spec.commandLine().getOut().flush();
    }

    private void tell(String what) {
        spec.commandLine().getErr().println("synod: bench: " + what);
        spec.commandLine().getErr().flush();
    }

    /** The values of WORKLOAD, for the completion. */
    static final class Workloads implements Iterable<String> {

        @Override
        public Iterator<String> iterator() {
            return Stream.of(Workload.values()).map(Workload::toString).iterator();
        }
    }
}
