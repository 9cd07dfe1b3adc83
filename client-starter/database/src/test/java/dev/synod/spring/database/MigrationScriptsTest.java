package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

/** Does the build join the scripts to those that the histories of Flyway and Liquibase know from release 0.2.0? */
class MigrationScriptsTest {

    @ParameterizedTest
    @CsvSource({
        "postgresql, bc9e72a6d372b1a0fd282e25cc52d4abc8560307824375c3548558bd7d888f2b",
        "h2, 481f211caad0269d39d8c3d941cd5103329115fa4080878d6bbc829e0134b27a",
        "mysql, dab62b5e05aae8d054b26bd82b874f1661b502ee400e701e4c73b0869e3fa3d7",
        "mariadb, dab62b5e05aae8d054b26bd82b874f1661b502ee400e701e4c73b0869e3fa3d7"
    })
    void theMigrationHasItsReleasedBytes(String vendor, String released) throws Exception {
        var migration = new ClassPathResource("dev/synod/flyway/" + vendor + "/R__synod_tables.sql");

        var digest = MessageDigest.getInstance("SHA-256").digest(migration.getContentAsByteArray());

        assertThat(HexFormat.of().formatHex(digest)).isEqualTo(released);
    }
}
