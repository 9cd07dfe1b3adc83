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

/** Runs one comparison, from the root of a checkout. The script {@code bench/run} has the help, with the defaults. */
@Command(name = "bench/run [--no-build]", footer = "bench/run --help says more.")
public final class Benchmark implements Callable<Integer> {

    private static final String START = "start";
    private static final int USAGE = 64;

    private enum Comparison { APPLICATION, DATABASE, EVENTS, PEERS, FEATURES, UNPROTECTED }

    @Parameters(paramLabel = "COMPARISON")
    private Comparison comparison = Comparison.APPLICATION;

    @Option(names = "--only", paramLabel = "REGEX")
    private Pattern only = Pattern.compile(".*");

    @Option(names = "--warm-up", paramLabel = "DURATION", defaultValue = "60s")
    private Duration warmUp = Duration.ZERO;

    @Option(names = "--rounds", paramLabel = "N")
    private int rounds = 7;

    @Option(names = "--turn", paramLabel = "DURATION", defaultValue = "700ms")
    private Duration turn = Duration.ZERO;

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
