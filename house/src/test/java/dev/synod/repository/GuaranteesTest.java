package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Readme;
import dev.synod.testreport.Repository;
import java.io.IOException;
import java.util.HashSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Does the default build test each promise of the page of guarantees? */
class GuaranteesTest {

    private static final String LONG = "@Tag(\"long\")";
    private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))`");

    /** Whether a class without the tag has a test without it, or inherits those of a contract. */
    private static boolean runsByDefault(String source) {
        return !source.contains("\n" + LONG)
                && Stream.of(source.split("\n\n", -1))
                        .anyMatch(block -> (block.contains("@Test\n") && !block.contains(LONG))
                                || block.matches("(?s).*class \\w+ extends \\w+Contract.*"));
    }

    @Test
    void eachGuaranteeNamesATestOfTheDefaultBuild() throws IOException {
        var repository = Repository.here();
        var byDefault = new HashSet<String>();
        for (var path : repository.java().filter(file -> file.toString().contains("/src/test/")).toList()) {
            if (runsByDefault(repository.text(path).orElseThrow())) {
                byDefault.add(path.getFileName().toString().replace(".java", ""));
            }
        }
        var guarantees = Readme.page("docs/guarantees.md").lines().stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| Guarantee"));

        assertThat(guarantees).hasSizeGreaterThan(10).allSatisfy(row ->
                assertThat(TEST.matcher(row).results().map(name -> name.group(1))).containsAnyElementsOf(byDefault));
    }
}
