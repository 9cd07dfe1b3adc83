package dev.synod.bench;

import dev.synod.bench.load.Turns;
import dev.synod.bench.servers.Servers;
import dev.synod.bench.servers.Site;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.convert.DurationStyle;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs one comparison, from the root of a checkout. */
@Command(
        name = "bench/run [--no-build]",
        showDefaultValues = true,
        description = {
            "Measures Synod beside its alternatives, with servers of its own on loopback. Needs Linux, and micromamba "
                    + "for Redis and etcd. Fails if a call fails or an update is lost.",
            "",
            "  application  a locked transaction beside ShedLock, JdbcLockRegistry and",
            "               Redisson; the client beside ZooKeeper; an application's start",
            "  database     the same transaction in the mode database",
            "  events       events of a transaction beside an outbox and Spring Modulith",
            "  peers        the REST API beside etcd and ZooKeeper",
            "  features     each feature through each interface, in each deployment, and",
            "               with ten times the usual size",
            "  unprotected  one key without a lock; it must fail with lost updates",
            ""
        },
        footer = {"", "Example: bench/run application --only fenced --warm-up 20s"})
public final class Benchmark implements Callable<Integer> {

    private static final String START = "start";
    private static final int USAGE = 64;

    private enum Comparison { APPLICATION, DATABASE, EVENTS, PEERS, FEATURES, UNPROTECTED }

    @Parameters(paramLabel = "COMPARISON", showDefaultValue = CommandLine.Help.Visibility.NEVER)
    private Comparison comparison = Comparison.APPLICATION;

    @Option(names = "--only", paramLabel = "REGEX", description = "the rows whose whole name matches: 'hot|start'")
    private Pattern only = Pattern.compile(".*");

    @Option(
            names = "--warm-up",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description = "load before the measurement, for Synod and for ZooKeeper; a quarter of it for each other")
    private Duration warmUp = Duration.ZERO;

    @Option(names = "--rounds", paramLabel = "N", description = "turns of each trial, and starts of the application")
    private int rounds = 7;

    @Option(names = "--turn", paramLabel = "DURATION", defaultValue = "700ms", description = "length of a turn")
    private Duration turn = Duration.ZERO;

    @Option(names = "--help", usageHelp = true, description = "shows this text")
    boolean wantsHelp;

    private Benchmark() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Benchmark())
                .registerConverter(Duration.class, DurationStyle::detectAndParse)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || !turn.isPositive() || warmUp.isNegative()) {
            System.err.println("--rounds and --turn must be positive, and --warm-up must not be negative");
            return USAGE;
        }
        try (var site = new Site()) {
            var servers = new Servers(site);
            var all = rows(new Comparisons(servers));
            var names = Stream.concat(
                    all.stream().map(Row::id), Stream.of(START).filter(_ -> comparison == Comparison.APPLICATION))
                    .toList();
            var chosen = names.stream().filter(only.asMatchPredicate()).toList();
            if (chosen.isEmpty()) {
                System.err.println("--only matches no row. The rows are: " + String.join(", ", names));
                return USAGE;
            }
            var rows = all.stream().filter(row -> chosen.contains(row.id())).toList();
            boolean isSound = rows.isEmpty() || measure(rows, servers);
            if (chosen.contains(START)) {
                Starts.compare(servers, rounds);
            }
            return isSound ? 0 : 1;
        }
    }

    private List<Row> rows(Comparisons comparisons) {
        return switch (comparison) {
            case APPLICATION -> comparisons.application();
            case DATABASE -> comparisons.database();
            case EVENTS -> comparisons.events();
            case PEERS -> comparisons.peers();
            case FEATURES -> comparisons.features();
            case UNPROTECTED -> comparisons.unprotected();
        };
    }

    /** Returns whether all calls succeeded, and no update was lost. */
    private boolean measure(List<Row> rows, Servers servers) throws Exception {
        try (var turns = new Turns(new Turns.Plan(warmUp, rounds, turn), servers::processorTimes)) {
            var results = turns.measure(rows.stream().flatMap(Row::trials).toList());
            Tables.trials(results);
            Tables.ratios(rows, results);
            if (comparison == Comparison.PEERS) {
                Tables.servers(servers.site().groups());
            }
            var unsound = results.entrySet().stream()
                    .filter(trial -> trial.getValue().failures() > 0 || trial.getValue().lostUpdates() > 0)
                    .toList();
            unsound.forEach(trial -> System.err.printf("FAILED: %s has %d failed calls and %d lost updates%n",
                    trial.getKey(), trial.getValue().failures(), trial.getValue().lostUpdates()));
            return unsound.isEmpty();
        }
    }
}
