package dev.synod.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.synod.spec.Expectations.Expectation;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The lists hold a line for each configuration, and what they hold was found by a search of the files as they are. */
class RecordTest {

    /** What to type after a change. */
    static final String RENEW = "If all models hold and all mutants break their law, renew the record by:"
            + " mvn -pl spec -am test -Dtest=ModelsTest,MutantsTest -Dsurefire.failIfNoSpecifiedTests=false"
            + " -Dspec.record" + (Expectations.MODELS.size() > 1 ? " -Psoak" : "");

    /** Too large, and for people only: see the README. */
    private static final List<String> NEVER_SEARCHED = List.of("MCMultiPaxos", "MCGrow");

    @Test
    @DisabledIfSystemProperty(named = "spec.record", matches = "true", disabledReason = "the record is being renewed")
    void nothingChangedSinceItWasSearched() {
        var rows = Stream.concat(Expectations.models(), Expectations.in(Expectations.MUTANTS).stream());
        var changed = rows.filter(row -> !row.isUnchanged()).toList();
        if (!changed.isEmpty()) {
            fail("changed since they were searched: " + Selection.names(changed) + ". " + RENEW);
        }
    }

    @Test
    void everyModelIsListed() throws IOException {
        var listed = Stream.of("models/expected.txt", "models/expected-soak.txt")
                .flatMap(list -> Expectations.in(list).stream())
                .map(Expectation::name);
        assertThat(Stream.concat(listed, NEVER_SEARCHED.stream()))
                .containsExactlyInAnyOrderElementsOf(configurations("models"));
    }

    @Test
    void everyMutantIsListed() throws IOException {
        assertThat(Expectations.in(Expectations.MUTANTS).stream().map(Expectation::name))
                .containsExactlyInAnyOrderElementsOf(configurations("mutants"));
    }

    /** If it were larger than the models that hold, its size might be why it fails. */
    @Test
    void aMutantOfARefinementIsAModelWithOneMoreLine() {
        var models = Expectations.models().map(RecordTest::lines).toList();
        var mutants = Expectations.in(Expectations.MUTANTS).stream().filter(row -> row.name().endsWith("Unproved"));
        assertThat(mutants).isNotEmpty().allSatisfy(row -> assertThat(models)
                .as(row.name())
                .anyMatch(model -> lines(row).size() == model.size() + 1 && lines(row).containsAll(model)));
    }

    private static List<String> lines(Expectation row) {
        var text = Expectations.text(row.folder() + "/" + row.name() + ".cfg");
        return text.lines().filter(line -> !line.startsWith("\\*")).toList();
    }

    @Test
    void anAlteredLineCountsAsChanged() {
        var model = new Expectation("models/expected.txt", "MCLocks", "MCLocks", "", "").with("37303 12");
        assertThat(isUnchanged(model, "", "")).isTrue();
        assertThat(isUnchanged(model, "37303", "37304")).isFalse();
        assertThat(isUnchanged(model, " 12 ", " 13 ")).isFalse();
        assertThat(isUnchanged(model, model.hash(), "0123456789abcdef")).isFalse();
        assertThat(isUnchanged(model, model.hash(), "")).isFalse();
        var mutant = new Expectation(Expectations.MUTANTS, "NoFence", "LocksMutants", "", "").with("FENCED");
        assertThat(isUnchanged(mutant, "", "")).isTrue();
        assertThat(isUnchanged(mutant, "FENCED", "FIFO")).isFalse();
    }

    private static boolean isUnchanged(Expectation line, String from, String to) {
        return Expectations.parse(line.list(), line.line().replace(from, to)).getFirst().isUnchanged();
    }

    private static List<String> configurations(String folder) throws IOException {
        try (var files = Files.list(Tlc.SPEC.resolve(folder))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".cfg"))
                    .map(name -> name.substring(0, name.length() - ".cfg".length()))
                    .toList();
        }
    }
}
