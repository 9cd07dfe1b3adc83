package dev.synod.helm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What must not be installed is refused with a sentence that says what to change. */
class RefusalsTest {

    private static final String ROWS =
            """
            voters.count=1 | voters.count is 1 | voters.alone=true
            voters.before=7 | shrinks from 7 to 3, below the majority | set it to 5 first
            voters.stopped=true voters.before=5 | nobody is there to agree | Leave it at 5
            voters.repair=true voters.before=5 | voters.repair is true | Repair first
            settings.synod\\.cluster\\.id=two | settings has synod.cluster.id | Use clusterId
            backup.schedule=@daily | backup.schedule is set | set backup.claim
            restore.claim=a | would begin empty | Set restore.file
            restore.file=a | needs an id that no earlier one had | Set clusterId
            restore.file=a clusterId=b storage.journal=database storage.database.url=a storage.database.secret=b \
             | a restore writes to volumes | Set storage.journal to disk
            security.serviceAccounts.enabled=true | nothing gives them rights | List their subjects
            sidecars.enabled=true | can read its certificate | in sidecars.namespaces
            sidecars.enabled=true sidecars.namespaces[0]=a sidecars.webhook.secret=a \
             | would trust no webhook | Set it to the certificate
            image.tag=latest | image.tag is latest | Name one
            storage.journal=none | breaks the promises of all | Set it to disk
            storage.journal=none voters.count=1 voters.alone=true | lost with the pod | storage.mayBeLost=true
            storage.journal=database | storage.journal is database | set storage.database.url
            storage.journal=database storage.database.url=a storage.database.secret=b archive.url=h2 \
             | archive.url is h2 | PostgreSQL
            security.open=false | Nothing says who may do what | security.callersSecret
            security.open=false security.callersSecret=a | could take part as a node | cert-manager or secrets
            security.callersSecret=a | security.tokenSecret is not | need a token
            tls.source=cert-manager | tls.source is cert-manager | set tls.issuer.name
            tls.source=secrets | tls.source is secrets | tls.peerSecrets
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = ROWS)
    void eachIsASentenceWithItsRemedy(String values, String why, String remedy) {
        assertThatThrownBy(() -> Chart.rendered("three-voters", Chart.values(values)))
                .message()
                .contains(why, remedy);
    }

    /** An even number is no value at all, by the schema; the template says why, to those who skip that. */
    @Test
    void anEvenNumberOfVotersAndAnUnknownValueAreRefusedByTheSchema() {
        for (var wrong : new String[] {"voters.count=4", "voters.cuont=3", "storage.journal=tape", "image.tag=1"}) {
            assertThatThrownBy(() -> Chart.rendered("three-voters", Chart.values(wrong)))
                    .as(wrong)
                    .message()
                    .contains("values don't meet the specifications of the schema");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls.source=cert-manager,tls.issuer.name=a     | tls.source=secrets
            sidecars.enabled=true,sidecars.namespaces={a} | sidecars.webhook.secret
            """)
    void whatNeedsCertManagerIsRefusedWithoutIt(String values, String remedy) throws Exception {
        var helm = new Program("helm");
        var command = "template synod --api-versions=apps/v1/StatefulSet --set=security.open=true," + values;

        assertThat(helm.refusal(command.split(" "))).contains("not installed", remedy);
        assertThat(helm.run((command + " --api-versions=cert-manager.io/v1").split(" "))).contains("kind: Certificate");
    }

    @Test
    void noRefusalIsWithoutARow() {
        var refusals = Chart.text(Chart.FOLDER.resolve("templates/refusals.yaml"));
        var sentences = new TreeSet<String>();
        Pattern.compile("fail (?:\\(printf )?\"([^\"]+)\"").matcher(refusals).results().forEach(match ->
                sentences.add(match.group(1)));
        sentences.removeIf(sentence -> sentence.contains("an even number")); // the schema is first
        // These need a cluster: UpgradesTest.
        sentences.removeIf(Pattern.compile("still there|does not vote|^(tls|storage)\\S+ changes|data here")
                .asPredicate());
        sentences.removeIf(sentence -> sentence.contains("not installed")); // these need the program: below

        assertThat(sentences).isNotEmpty().allSatisfy(sentence -> assertThat(ROWS.lines()
                        .map(row -> row.split("\\|", -1)[2].strip())
                        .filter(remedy -> sentence.replace("%d", "5").contains(remedy)))
                .isNotEmpty());
    }
}
