package dev.synod.spring.observability;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Does the operators' page list what there is? */
class OperatingPageTest {

    private static final Path PAGE = Path.of("..", "..", "docs", "monitoring.md");

    @Test
    void eachObservationIsOnThePageWithItsKeysAndOutcomes() {
        var documented = Stream.of(SynodObservation.values())
                .map(one -> row(
                        "`" + one.getName() + "`",
                        "`" + one.about().asString() + "`",
                        quoted(one.outcomes().stream().sorted().map(SynodOutcome::text)),
                        quoted(Stream.of(one.getHighCardinalityKeyNames()).map(KeyName::asString))))
                .toList();

        assertThat(rows("## Observations of an application", 4)).isEqualTo(documented);
    }

    /** Names and tags. */
    static Collection<String> metersOnThePage() {
        return new TreeSet<>(rows("## Meters of an application", 2));
    }

    static Collection<String> metersOf(MeterRegistry registry) {
        return registry.getMeters().stream()
                .map(meter -> meter.getId())
                .map(id -> row("`" + id.getName() + "`", quoted(id.getTags().stream().map(Tag::getKey))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String quoted(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }

    private static String row(String... cells) {
        return String.join(" | ", cells);
    }

    /** The first cells of each row of a section's table, below its head. */
    private static List<String> rows(String section, int cells) {
        try {
            var page = Files.readString(PAGE);
            var table = page.substring(page.indexOf(section)).split("\n## ", 2)[0];
            return table.lines()
                    .filter(line -> line.startsWith("| `"))
                    .map(line -> line.substring(2).split(" ?\\| ?"))
                    .map(row -> row(List.of(row).subList(0, cells).toArray(String[]::new)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
