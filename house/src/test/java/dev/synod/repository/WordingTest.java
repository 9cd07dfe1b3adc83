package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Are names, messages and documents in plain English, with one name for one thing? */
class WordingTest {

    /** Archaic English, and metaphors that were names once. Each with what to say. */
    private static final Map<String, String> REFUSED = Map.ofEntries(
            Map.entry("whoever", "everyone who"),
            Map.entry("anew", "again"),
            Map.entry("lest", "so that ... not"),
            Map.entry("nevertheless", "but"),
            Map.entry("wherever", "everywhere"),
            Map.entry("whence", "from where"),
            Map.entry("thereby", "so"),
            Map.entry("hitherto", "until now"),
            Map.entry("henceforth", "from now on"),
            Map.entry("vouch", "sign"),
            Map.entry("vouches", "signs"),
            Map.entry("vouched", "signed"),
            Map.entry("chamber", "state, or service"),
            Map.entry("docket", "pending requests"),
            Map.entry("gallery", "observers"),
            Map.entry("premises", "data directory"),
            Map.entry("seat", "node id"),
            Map.entry("charter", "identity file"),
            Map.entry("courier", "sender"),
            Map.entry("mandate", "presidency"),
            Map.entry("enactment", "applying a decree"),
            Map.entry("legislator", "node"),
            Map.entry("scribe", "listener"),
            Map.entry("archivist", "archive writer"),
            Map.entry("errand", "request"),
            Map.entry("nameplate", "info"));

    private static final Pattern WORD = Pattern.compile("[A-Z]+(?![a-z])|[A-Z]?[a-z]+");
    private static final Pattern PHRASE =
            Pattern.compile("\\bof late\\b|\\bsave for\\b|\\bH(as|ave) ([a-z-]+ ){1,4}be\\b");

    private static Optional<String> refused(String line) {
        var words = WORD.matcher(line).results().map(match -> match.group().toLowerCase(Locale.ROOT));
        for (var word : words.toList()) {
            if (REFUSED.containsKey(word)) {
                return Optional.of("'" + word + "': say *" + REFUSED.get(word) + "*");
            }
        }
        return PHRASE.matcher(line).results()
                .map(match -> "'" + match.group() + "': say it in plain English")
                .findFirst();
    }

    /**
     * The specification is left out, because a changed comment would make each model be searched again; and so are
     * migrations, because Flyway refuses a changed file.
     */
    private static boolean isRead(Path path) {
        return !path.startsWith("spec")
                && !path.startsWith("LICENSE")
                && !path.endsWith("WordingTest.java")
                && !path.toString().endsWith(".sql");
    }

    @Test
    void everyFileIsInPlainEnglish() throws IOException {
        var found = new ArrayList<String>();
        var repository = Repository.here();
        for (var path : repository.files().stream().filter(WordingTest::isRead).toList()) {
            var lines = repository.text(path).orElse("").lines().toList();
            for (int line = 0; line < lines.size(); line++) {
                int number = line + 1;
                refused(lines.get(line)).ifPresent(word -> found.add(path + ":" + number + ": " + word));
            }
        }
        assertThat(found).isEmpty();
    }

    @Test
    void oneSimpleNameIsOneClass() throws IOException {
        var names = new TreeSet<String>();
        var twice = Repository.here().java()
                .filter(path -> path.toString().contains("/src/main/") && !path.endsWith("package-info.java"))
                .filter(path -> !names.add(path.getFileName().toString()))
                .toList();

        assertThat(names).hasSizeGreaterThan(500);
        assertThat(twice).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Whoever asks", "class VouchedCaller", "beginAnew()", "Has every node be asked", "DOCKET"})
    void anOldWordIsFound(String line) {
        assertThat(refused(line)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"subscribe, describe", "the latest", "Has a lock"})
    void anotherWordIsNot(String line) {
        assertThat(refused(line)).isEmpty();
    }
}
