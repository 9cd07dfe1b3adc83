package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseKindTest {

    @ParameterizedTest
    @CsvSource({
        "jdbc:h2:mem:shop, MEMORY",
        "jdbc:h2:nioMemFS:shop, MEMORY",
        "jdbc:h2:./members, FILE",
        "jdbc:h2:file:/data/shop, FILE",
        "jdbc:h2:tcp://db/mem:shop, SERVER",
        "jdbc:hsqldb:mem:shop, OTHER_MEMORY",
        "jdbc:hsqldb:hsql://db/shop, SERVER",
        "jdbc:derby:memory:shop, OTHER_MEMORY",
        "jdbc:sqlite::memory:, OTHER_MEMORY",
        "jdbc:sqlite:file:shop?mode=memory&cache=shared, OTHER_MEMORY",
        "jdbc:postgresql://memory/mem, SERVER"
    })
    void itsAddressTellsWhereADatabaseKeepsItsData(String url, DatabaseKind kind) {
        assertThat(DatabaseKind.of(url)).isEqualTo(kind);
    }
}
