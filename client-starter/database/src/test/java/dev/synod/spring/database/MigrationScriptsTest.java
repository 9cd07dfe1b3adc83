package dev.synod.spring.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

/** Do Flyway and Liquibase create the same tables as the starter? */
class MigrationScriptsTest {

    @ParameterizedTest
    @CsvSource({"postgresql, postgresql", "h2, h2", "mysql, mysql", "mariadb, mysql"})
    void aMigrationIsTheScriptsOfAllFeatures(String vendor, String ofLog) throws IOException {
        var parts = new ArrayList<String>();
        for (var feature : List.of("fence", "listener", "outbox")) {
            parts.add(text("spring/" + feature + "/schema-" + vendor + ".sql"));
        }
        parts.add(text("sharedlog/jdbc/schema-" + ofLog + ".sql"));

        assertThat(text("flyway/" + vendor + "/R__synod_tables.sql")).isEqualTo(String.join("\n", parts));
    }

    private static String text(String path) throws IOException {
        return new ClassPathResource("dev/synod/" + path).getContentAsString(UTF_8);
    }
}
