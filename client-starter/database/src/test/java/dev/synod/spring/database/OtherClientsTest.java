package dev.synod.spring.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.client.SynodClient;
import dev.synod.embedded.EmbeddedCluster;
import dev.synod.spring.boot.SynodAutoConfiguration;
import dev.synod.spring.boot.SynodConnectionDetails;
import dev.synod.testreport.Ports;
import java.net.URI;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** What does the starter do in a test that brings its own cluster? */
class OtherClientsTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(SynodAutoConfiguration.class, SynodDatabaseAutoConfiguration.class));

    /** As {@code @SynodTest} does, also in a slice without a database. */
    @Test
    void aReplacedClientNeedsNoDatabaseAndGetsTheTablesInOne() {
        var url = Databases.postgres();
        try (var cluster = EmbeddedCluster.running()) {
            var slice = application.withBean("synodTestClient", SynodClient.class, cluster::connect);

            slice.run(context -> assertThat(context).hasNotFailed());
            slice.withBean(DataSource.class, () -> new DriverManagerDataSource(url))
                    .run(context -> assertThat(context).hasNotFailed());
        }

        assertThat(Databases.jdbc(url).queryForList("select * from synod_fence")).isEmpty();
    }

    @Test
    void aContainerIsNotIgnored() {
        var node = List.of(URI.create("http://127.0.0.1:" + Ports.free()));

        application
                .withBean(DataSource.class, () -> new DriverManagerDataSource(Databases.postgres()))
                .withBean(SynodConnectionDetails.class, () -> () -> node)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("names a cluster"));
    }
}
