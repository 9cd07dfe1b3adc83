package dev.synod.bench;

import dev.synod.bench.load.Samples;
import dev.synod.bench.servers.Servers;
import dev.synod.bench.servers.Site;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Starts the application of {@code bench/shop} with and without the starter, and prints the medians. */
final class Starts {

    private static final Path BUILT = Path.of("bench", "shop", "target");

    /** What the application prints, in its order. */
    private static final List<String> FIGURES =
            List.of("ready, ms", "first call ended, ms", "processor time until then, ms", "classes");

    private record Variant(String name, List<Samples> figures) {

        Variant(String name) {
            this(name, FIGURES.stream().map(figure -> new Samples()).toList());
        }
    }

    private Starts() {}

    static void compare(Servers servers, int rounds) throws IOException, InterruptedException {
        var url = servers.newDatabase();
        new ResourceDatabasePopulator(new ClassPathResource("schema.sql"))
                .execute(new DriverManagerDataSource(url));
        var settings = Stream.concat(servers.synod().settings().stream(), Stream.of("spring.datasource.url=" + url))
                .map(setting -> "--" + setting)
                .toList();
        var without = new Variant("without");
        var with = new Variant("with");
        var order = new ArrayList<>(List.of(without, with));
        for (int round = 1; round <= rounds; round++) {
            System.err.println("start " + round + " of " + rounds);
            Collections.shuffle(order);
            for (var variant : order) {
                start(variant, settings);
            }
        }
        Tables.head("an application's start", "without the starter", "with it", "added");
        for (int figure = 0; figure < FIGURES.size(); figure++) {
            double before = without.figures().get(figure).median();
            double after = with.figures().get(figure).median();
            Tables.line(
                    FIGURES.get(figure), Tables.rounded(before), Tables.rounded(after), Tables.rounded(after - before));
        }
    }

    private static void start(Variant variant, List<String> settings) throws IOException, InterruptedException {
        var libraries = Files.readString(BUILT.resolve(variant.name() + ".classpath")).strip();
        var command = new ArrayList<>(List.of(Site.JAVA, "-cp",
                BUILT.resolve("classes") + File.pathSeparator + libraries, "dev.synod.bench.shop.TimedShop"));
        command.addAll(settings);
        var output = Site.run(command);
        var printed = output.lines()
                .filter(line -> line.matches("\\d+( \\d+)+"))
                .findFirst()
                .orElseThrow(() -> new IOException("the application has printed no figures: " + output))
                .split(" ", -1);
        for (int figure = 0; figure < FIGURES.size(); figure++) {
            variant.figures().get(figure).add(Double.parseDouble(printed[figure]));
        }
    }
}
