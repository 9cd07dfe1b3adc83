package dev.synod.spring.database.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.annotation.Transactional;

/** An application that knows nothing of Synod. */
@EnableAutoConfiguration
@Import(Clinic.Pets.class)
public class Clinic {

    public static final List<Class<?>> TESTS = List.of(
            Slice.class, First.class, Second.class, FirstAgain.class, OnHsqldb.class, LikeOracle.class, Slice.class);

    static class Pets {

        private final JdbcTemplate jdbc;

        Pets(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            jdbc.execute("create table if not exists pet (name varchar(20))");
        }

        @Transactional
        public List<String> add(String name) {
            jdbc.update("insert into pet values (?)", name);
            return jdbc.query("select name from pet", (row, number) -> row.getString(1));
        }
    }

    /** The usual cleaner. */
    static void emptyAllTables(JdbcTemplate jdbc) {
        var tables = "select table_name from information_schema.tables where table_schema = 'PUBLIC'";
        jdbc.queryForList(tables, String.class).forEach(table -> jdbc.execute("truncate table " + table));
    }

    @ContextConfiguration(classes = Clinic.class)
    @TestPropertySource(properties = {"spring.flyway.enabled=false", "spring.liquibase.enabled=false"})
    abstract static class Checks {

        @BeforeEach
        void clean(@Autowired JdbcTemplate jdbc) {
            emptyAllTables(jdbc);
        }

        @RepeatedTest(2)
        void aPetIsAdded(@Autowired Pets pets) {
            assertThat(pets.add("Leo")).containsExactly("Leo");
        }
    }

    @JdbcTest
    static class Slice extends Checks {}

    @SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:clinic")
    static class First extends Checks {}

    @TestPropertySource(properties = "another=context")
    static class Second extends First {}

    static class FirstAgain extends First {}

    @SpringBootTest(properties = "spring.datasource.url=jdbc:hsqldb:mem:clinic")
    static class OnHsqldb extends Checks {}

    @SpringBootTest(properties = "spring.datasource.url=jdbc:h2:mem:oracle;MODE=Oracle")
    static class LikeOracle extends Checks {}
}
