package dev.synod.demo;

import dev.synod.server.cli.SynodCli;
import dev.synod.server.cli.output.Terminal;
import dev.synod.server.cli.process.ExitCode;
import dev.synod.server.cli.process.StopSignal;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows what a cluster does. */
@Command(
        name = "demo",
        description = {
            "Starts three nodes as three processes on this machine, demonstrates what they promise, and keeps them "
                    + "running for your own requests until Ctrl-C. It also runs the sample application.",
            "",
            "The nodes listen on 7171, 7181 and 7191, or on free ports if one of those is in use or another demo "
                    + "runs."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:all steps succeeded", " 1:a step failed; the output says why, and where the logs are"})
public final class DemoCommand implements Callable<Integer> {

    @Option(names = "--once", description = "ends after the demonstration")
    private boolean once;

    @Option(names = "--verbose", description = "also prints each request as a curl command, and its answer")
    private boolean verbose;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "5",
            description = "how many presidents to kill (default ${DEFAULT-VALUE})")
    private int rounds = 5;

    @Option(names = "--data", paramLabel = "DIR", description = "keeps data and logs in this new or empty directory")
    private Optional<Path> data = Optional.empty();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** The first argument is {@code demo}. */
    public static void main(String[] arguments) {
        System.exit(SynodCli.run(DemoCommand.class, arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (rounds < 1) {
            throw wrong("--rounds must be 1 or more, not " + rounds);
        }
        var home = home();
        return StopSignal.interrupts(() -> run(home));
    }

    Path home() throws IOException {
        if (data.isEmpty()) {
            return Files.createTempDirectory("synod-demo-");
        }
        var directory = data.get().toAbsolutePath();
        try {
            Files.createDirectories(directory);
        } catch (FileSystemException refused) {
            throw wrong("no directory can be made at " + data.get() + ". Give --data a path where you may write");
        }
        try (var content = Files.list(directory)) {
            if (content.findAny().isPresent() || !claim(directory)) {
                throw wrong("--data must be a new or an empty directory, but " + directory + " is not empty");
            }
        }
        return directory;
    }

    /** Of two demos that both find the directory empty, only one can create the first log. */
    private static boolean claim(Path directory) throws IOException {
        return DemoNode.log(directory, 1).toFile().createNewFile();
    }

    private int run(Path home) throws IOException {
        var out = spec.commandLine().getOut();
        try (var ports = new DemoPorts(DemoPorts.RESERVATION);
                var cluster = new DemoCluster(ports.ofNodes(DemoAddress.usual(), out), home)) {
            var failed = show(cluster, ports, home, out);
            if (failed.isPresent()) {
                out.println();
                out.println("The demo failed: " + failed.get() + ". Logs and data are in " + home);
                out.flush();
                return ExitCode.FAILED;
            }
        }
        if (data.isEmpty()) {
            delete(home);
        }
        return 0;
    }

    /** Empty if all steps succeeded, or if the user stopped the demo. */
    private Optional<String> show(DemoCluster cluster, DemoPorts ports, Path home, PrintWriter out) throws IOException {
        try (var shops = new SampleInstances(home, ports)) {
            var detail = verbose ? DemoOutput.Detail.REQUESTS : DemoOutput.Detail.STORY;
            var say = new DemoOutput(out, Terminal.ofThisProcess(), detail, System::nanoTime);
            awaitReady(cluster, out, say);
            var median = new ClusterWalk(cluster, say, rounds).run();
            walkThroughTheSample(shops, cluster, say);
            out.println();
            // .ci/run reads the median.
            out.println("All steps succeeded. Time from a kill to the next answered write: median "
                    + median.toMillis() + " ms of " + rounds + (rounds == 1 ? " round." : " rounds."));
            if (!once && !out.checkError()) { // without a reader, nobody would know that the nodes run
                keepUp(cluster, out);
            }
        } catch (DemoFailedException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        } catch (InterruptedIOException stopped) {
            // With the interrupt flag set, the nodes would get no time to stop.
            Thread.interrupted();
            out.println();
            out.println("Stopping the nodes.");
        }
        out.flush();
        return Optional.empty();
    }

    private static void walkThroughTheSample(SampleInstances shops, DemoCluster cluster, DemoOutput say)
            throws IOException, DemoFailedException {
        var jar = SampleInstances.jar();
        if (jar.isEmpty()) {
            say.tell("The sample application is not built, so the demo continues without it.");
            return;
        }
        new SampleWalk(shops, say).run(jar.get(), cluster);
    }

    private static void awaitReady(DemoCluster cluster, PrintWriter out, DemoOutput say)
            throws IOException, DemoFailedException {
        var start = System.nanoTime();
        out.println("Three nodes start as three processes on this machine.");
        out.flush();
        for (var node : cluster.nodes()) {
            node.awaitReady(say);
        }
        out.println("They are ready after " + ClusterWalk.seconds(System.nanoTime() - start)
                + ". Watch in a browser how the president dies and another node takes over:");
        cluster.nodes().forEach(node -> out.println("    " + node.url() + "/"));
        out.println("The page of a killed node is back when the node is.");
        out.flush();
    }

    private static void keepUp(DemoCluster cluster, PrintWriter out) throws IOException {
        var url = " --url " + cluster.node(1).url();
        out.println();
        out.println("The cluster keeps running. Try it in another terminal:");
        out.println("    ./synod lock mine" + url + " -- sleep 60");
        out.println("    ./synod why lock mine" + url);
        var hold = DemoOutput.withBody(cluster.node(1), "/v1/locks/mine/holds/me", Map.of("ttl", "1m"));
        out.println("    curl -X PUT " + hold);
        out.println("You may kill a node: the other two continue. Ctrl-C ends the demo.");
        out.flush();
        while (true) {
            ShortWait.of(Duration.ofHours(1));
        }
    }

    private static void delete(Path home) throws IOException {
        try (var files = Files.walk(home)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private CommandLine.ParameterException wrong(String what) {
        return new CommandLine.ParameterException(spec.commandLine(), what);
    }
}
