package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Can each package be read without those that use it? */
class ImportCyclesTest {

    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?(dev(?:\\.[a-z]\\w*)+)\\.[A-Z]");

    /** The packages in cycles, and those that import them. */
    private static Set<String> inCycles(Map<String, Set<String>> imports) {
        var left = new TreeMap<>(imports);
        while (left.values().removeIf(imported -> imported.stream().noneMatch(left::containsKey))) {
            // Each round removes the packages that import nothing that is left.
        }
        return left.keySet();
    }

    @Test
    void noPackageImportsItselfThroughOthers() throws IOException {
        var repository = Repository.here();
        var imports = new TreeMap<String, Set<String>>();
        for (var path : repository.java().map(Path::toString).toList()) {
            int folder = path.indexOf("/src/main/java/");
            if (folder >= 0) {
                var name = path.substring(folder + 15, path.lastIndexOf('/')).replace('/', '.');
                var imported = imports.computeIfAbsent(name, first -> new TreeSet<>());
                IMPORT.matcher(repository.text(Path.of(path)).orElseThrow()).results()
                        .map(match -> match.group(1))
                        .filter(other -> !other.equals(name))
                        .forEach(imported::add);
            }
        }

        assertThat(imports).hasSizeGreaterThan(40);
        assertThat(inCycles(imports)).isEmpty();
    }

    @Test
    void aCycleIsFound() {
        assertThat(inCycles(Map.of("a", Set.of("b"), "b", Set.of("c"), "c", Set.of("b"), "d", Set.of())))
                .containsExactly("a", "b", "c");
        assertThat(inCycles(Map.of("a", Set.of("b", "c"), "b", Set.of("c"), "c", Set.of()))).isEmpty();
    }
}
