package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Maven runs a class {@code *IT} only if its module names the failsafe plugin. Otherwise it says nothing. */
class IntegrationTestsRunTest {

    @Test
    void eachModuleThatHasOneNamesThePlugin() throws IOException {
        var repository = Repository.here();
        var modules = repository.java()
                .map(Path::toString)
                .filter(path -> path.endsWith("IT.java"))
                .map(path -> path.substring(0, path.indexOf("/src/")))
                .distinct();

        assertThat(modules)
                .isNotEmpty()
                .allSatisfy(module -> assertThat(repository.text(Path.of(module, "pom.xml")).orElseThrow())
                        .withFailMessage("%s/pom.xml lacks maven-failsafe-plugin", module)
                        .contains("<artifactId>maven-failsafe-plugin</artifactId>"));
    }
}
