package dev.synod.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.Expectations.Expectation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A change of any file that TLC reads changes the hash of a search, and no other change does. */
class SearchInputTest {

    private static final Expectation MUTANT =
            new Expectation(Expectations.MUTANTS, "NotPaxos", "MultiPaxosMutants", "EachSlotIsPaxos", "");

    @TempDir
    Path copies;

    @TestFactory
    Stream<DynamicTest> aChangedFileChangesTheHash() {
        return Stream.of(
                        "mutants/NotPaxos.cfg",
                        "mutants/MultiPaxosMutants.tla",
                        "models/MCMultiPaxos.tla", // extended by the mutants
                        "MultiPaxos.tla", // extended by that
                        "Paxos.tla", // instantiated: In(s) == INSTANCE Paxos
                        "Voting.tla", // ... WITH
                        "Consensus.tla")
                .map(file -> DynamicTest.dynamicTest(file, () -> assertThat(changes(file)).isTrue()));
    }

    @TestFactory
    Stream<DynamicTest> anotherFileDoesNot() {
        return Stream.of("Locks.tla", "models/MCChange.tla", "models/MCMultiPaxos.cfg", "README.md")
                .map(file -> DynamicTest.dynamicTest(file, () -> assertThat(changes(file)).isFalse()));
    }

    @Test
    void aWeakenedLawChangesTheHash() throws IOException {
        var input = copied();
        var before = input.hash(MUTANT, "");
        var file = input.root().resolve("Paxos.tla");
        var text = Files.readString(file);
        var weakened = text.replaceFirst("(?m)^AGREEMENT ==", "AGREEMENT == TRUE \\\\/");
        assertThat(weakened).isNotEqualTo(text);
        Files.writeString(file, weakened);
        assertThat(input.hash(MUTANT, "")).isNotEqualTo(before);
    }

    @Test
    void lineEndsDoNotCount() throws IOException {
        var input = copied();
        var before = input.hash(MUTANT, "");
        var file = input.root().resolve("Paxos.tla");
        Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
        assertThat(input.hash(MUTANT, "")).isEqualTo(before);
    }

    @Test
    void aLineOfProseDoesNotCountButADefinitionBetweenCommentsDoes() throws IOException {
        var input = copied();
        var before = input.hash(MUTANT, "");
        var file = input.root().resolve("Paxos.tla");
        Files.writeString(file, "(* prose *)\n", StandardOpenOption.APPEND);
        assertThat(input.hash(MUTANT, "")).isEqualTo(before);

        Files.writeString(file, "(* prose *) Law == TRUE (* prose *)\n", StandardOpenOption.APPEND);
        assertThat(input.hash(MUTANT, "")).isNotEqualTo(before);
    }

    @Test
    void modulesAreFoundHoweverTheyAreNamed() throws IOException {
        Files.createDirectories(copies.resolve("models"));
        Files.writeString(copies.resolve("models/Top.tla"), """
                EXTENDS Integers, A, \\* a remark, B
                        C (* another *) , D
                F(x) == LET G == INSTANCE E WITH y <- x IN G!Law
                LOCAL INSTANCE H
                """);
        for (var name : List.of("A", "B", "C", "D", "E", "H")) {
            Files.writeString(copies.resolve(name + ".tla"), "");
        }
        assertThat(new SearchInput(copies).modules("Top")).containsOnlyKeys("A", "C", "D", "E", "H", "Top");
    }

    private boolean changes(String file) throws IOException {
        var input = copied();
        var before = input.hash(MUTANT, "");
        Files.writeString(input.root().resolve(file), " ", StandardOpenOption.APPEND);
        return !input.hash(MUTANT, "").equals(before);
    }

    /** The specification, copied, so that a test can change it. */
    private SearchInput copied() throws IOException {
        var copy = Files.createTempDirectory(copies, "spec"); // tests run side by side
        for (var folder : List.of("", "models", "mutants")) {
            var from = Tlc.SPEC.resolve(folder);
            Files.createDirectories(copy.resolve(folder));
            try (var files = Files.list(from)) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    Files.write(copy.resolve(folder).resolve(file.getFileName()), Files.readAllBytes(file));
                }
            }
        }
        return new SearchInput(copy);
    }
}
