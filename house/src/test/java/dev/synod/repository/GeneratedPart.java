package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A part of a document that is made from the sources. It stands between two comments. With {@code -Dsynod.write=true}
 * it is written instead of compared.
 *
 * @param name stands in both comments
 */
record GeneratedPart(String document, String name) {

    private static final String REMEDY = "mvn test -pl house -am -Dtest=GeneratedDocumentsTest,PublicApiTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dsynod.write=true";

    void mustBe(String expected) throws IOException {
        var file = Repository.here().root().resolve(Path.of(document));
        var text = Files.readString(file);
        var begin = "<!-- from the sources: " + name + " -->\n";
        var end = "<!-- end of " + name + " -->\n";
        assertThat(text).contains(begin, end);
        int from = text.indexOf(begin) + begin.length();
        int to = text.indexOf(end);
        if (Boolean.getBoolean("synod.write")) {
            Files.writeString(file, text.substring(0, from) + expected + text.substring(to));
            return;
        }
        assertThat(text.substring(from, to))
                .as("%s differs from the sources in '%s'. To write it again, run: %s", document, name, REMEDY)
                .isEqualTo(expected);
    }
}
