package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Do the libraries offer applications what the list says, and all that the manual names? */
class PublicApiTest {

    private static final List<String> LIBRARIES = List.of(
            "coordinator-service/api",
            "client-starter/client",
            "client-starter/starter",
            "client-starter/embedded",
            "client-starter/database",
            "client-starter/dashboard",
            "client-starter/starter-test");

    /** These pages are for contributors. */
    private static final Pattern NO_MANUAL = Pattern.compile("docs/(architecture|contributing|design|proof)\\.md");

    private static final Pattern CODE = Pattern.compile("(?s)```java.*?```|`[^`\\n]+`");
    private static final Pattern TYPE = Pattern.compile("(?<![\\w.])[A-Z]\\w+");
    private static final Repository REPOSITORY = Repository.here();

    private static List<Source> sources = List.of();

    @BeforeAll
    static void parse() throws IOException {
        var texts = new TreeMap<String, String>();
        for (var path : REPOSITORY.java().toList()) {
            if (LIBRARIES.stream().anyMatch(module -> path.startsWith(module + "/src/main"))) {
                texts.put(path.toString(), REPOSITORY.text(path).orElseThrow());
            }
        }
        sources = Source.parseAll(texts).stream()
                .sorted(Comparator.comparing(Source::packageName).thenComparing(Source::path))
                .toList();
    }

    private static List<String> offered(Source source) {
        return source.packageName().contains(".internal") ? List.of() : Signatures.of(source);
    }

    @Test
    void theListHasEachPublicSignature() throws IOException {
        var lines = sources.stream().flatMap(source -> offered(source).stream()).toList();

        assertThat(lines).contains("annotation_type dev.synod.spring.DistributedLock");
        new GeneratedPart("house/public-api.txt", "signatures").mustBe(String.join("\n", lines) + "\n");
    }

    @Test
    void noSignatureNeedsAnInternalType() {
        var hidden = sources.stream()
                .filter(source -> !source.packageName().contains(".internal") && isHidden(source))
                .map(PublicApiTest::name)
                .toList();
        assertThat(sources).allSatisfy(source -> {
            var internal = source.tree().getImports().stream()
                    .map(imported -> imported.getQualifiedIdentifier().toString())
                    .filter(name -> name.contains(".internal."))
                    .map(name -> name.substring(name.lastIndexOf('.') + 1))
                    .collect(Collectors.toCollection(() -> new HashSet<>(hidden)));
            assertThat(offered(source))
                    .as("%s: move the declaration to an internal package, or mark it @hidden", source.path())
                    .noneMatch(line -> types(line.replaceFirst(" : .*", "")).stream().anyMatch(internal::contains));
        });
    }

    @Test
    void eachTypeThatTheManualNamesIsOffered() throws IOException {
        var code = new StringBuilder();
        for (var page : REPOSITORY.files().stream().map(Path::toString).toList()) {
            if (page.matches("README\\.md|docs/.*\\.md") && !NO_MANUAL.matcher(page).matches()) {
                CODE.matcher(REPOSITORY.text(Path.of(page)).orElseThrow()).results()
                        .forEach(found -> code.append(found.group()).append(' '));
            }
        }
        var named = types(code.toString());
        var byName = sources.stream().collect(Collectors.groupingBy(PublicApiTest::name));

        assertThat(named).contains("CurrentLease", "DistributedLock");
        assertThat(named.stream().filter(byName::containsKey))
                .as("types that the manual names, and that are internal or hidden")
                .filteredOn(name -> byName.getOrDefault(name, List.of()).stream().allMatch(PublicApiTest::isHidden))
                .isEmpty();
    }

    @Test
    void eachPublishedJarHasAModuleName() throws IOException {
        for (var path : REPOSITORY.files().stream().filter(file -> file.endsWith("pom.xml")).toList()) {
            var pom = REPOSITORY.text(path).orElseThrow();
            assertThat(pom.contains("<module.name>dev.synod."))
                    .as("%s has a module.name if it is published", path)
                    .isEqualTo(pom.contains("<maven.deploy.skip>false"));
        }
    }

    /** Public for the sake of other packages. */
    private static boolean isHidden(Source source) {
        return offered(source).isEmpty() && source.text().contains("\npublic ");
    }

    private static String name(Source source) {
        return source.path().replaceAll(".*/|\\.java$", "");
    }

    private static Set<String> types(String text) {
        return TYPE.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}
