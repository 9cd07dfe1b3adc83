package dev.synod.server.rest;

import static dev.synod.server.rest.EarlierBuilds.OF_RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.node.Node;
import dev.synod.paxos.NodeId;
import dev.synod.server.archive.ArchiveSettings;
import dev.synod.server.journal.Identity;
import dev.synod.server.journal.jpa.JpaJournal;
import dev.synod.server.journal.jpa.Postgres;
import dev.synod.server.rest.EarlierBuildsInPostgresTest.Rows;
import dev.synod.testreport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.test.annotation.DirtiesContext;

/** A node goes on with the rows of a journal and of an archive that release 0.1.0 wrote. */
@SpringBootTest(
        classes = {ServerUnderTest.class, ArchivedEvents.Archived.class, Rows.class},
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext
class EarlierBuildsInPostgresTest {

    private static final NodeId SELF = new NodeId(1);

    @Autowired
    private Http http;

    @Autowired
    private Node node;

    static final class Rows {

        @Bean
        Postgres database() throws IOException {
            Postgres.shared().execute("create database stored");
            var database = Postgres.shared().at("/stored");
            database.execute(Files.readString(OF_RELEASE.resolve("database.sql")));
            return database;
        }

        @Bean
        JpaJournal journal(Postgres database) {
            return JpaJournal.open(database.settings(), new Identity(EarlierBuilds.CLUSTER, SELF));
        }

        @Bean
        @Primary
        Node storedNode(JpaJournal journal) {
            return EarlierBuilds.node(SELF, List.of(SELF), journal, (to, message) -> {});
        }

        @Bean
        ArchiveSettings settings(Postgres database) {
            return ArchiveSettings.shared(
                    EarlierBuilds.CLUSTER, database.url(), Optional.of("postgres"), Optional.of("postgres"));
        }
    }

    @Test
    void answersAsTheReleaseDidAlsoWithEventsThatOnlyTheArchiveHas() throws Exception {
        Await.until("a ready node", () -> node.status().ready());
        Await.until("an open archive", () -> http.get("/v1/topics/orders/events").status() == 200);

        assertThat(http.get("/v1/topics?prefix=orders").json().at("/topics/0/firstSequence").asLong()).isEqualTo(2);
        EarlierBuilds.assertAnswers(http, OF_RELEASE.resolve("database.json"));
    }
}
