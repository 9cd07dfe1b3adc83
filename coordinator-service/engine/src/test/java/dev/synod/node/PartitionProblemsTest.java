package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.CandidateRequest;
import dev.synod.api.KeyFiringsRequest;
import dev.synod.api.KeyFiringsRequest.KeyReport;
import dev.synod.api.PartitionNames;
import dev.synod.api.ProblemList.Item;
import dev.synod.api.UseNamesRequest;
import dev.synod.service.NameService;
import dev.synod.service.NodeClient;
import dev.synod.service.PartitionService;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Is somebody told if keys have no owner, or do not get their firings? */
class PartitionProblemsTest {

    private static final Optional<String> NONE = Optional.empty();

    private final People people = new People();
    private final NodeClient node = new NodeClient(people.table().president());
    private final String session = people.session("shop");
    private final Instant firing = Instant.ofEpochSecond(people.now().getEpochSecond() / 10 * 10);

    @Test
    void keysWithoutAnOwnerAreAProblemOnceNothingMoves() {
        stand("", "2 keys, digest ab");
        stand(":acme", "");
        assertThat(problems()).isEmpty();

        people.advance(Duration.ofSeconds(61));
        assertThat(problems()).singleElement().asString().contains("keys-unowned", "Nobody owns 1 of the 2 keys");

        stand(":globex", "");
        assertThat(problems()).isEmpty();
    }

    @Test
    void soAreThoseBeyondTheLimitOfAnInstanceAtOnce() {
        stand("", "1024 keys, digest ab");
        for (int key = 0; key < PartitionNames.MOST_KEYS; key++) {
            stand(":" + key, "");
        }

        assertThat(problems()).singleElement().asString().contains("124 of the 1024 keys", "Start more instances");
        assertThat(people.problems(people.table().president(), subject -> false)).isEmpty();
    }

    @Test
    void aSecondCountIsOne() {
        declare(session, "count = 16");
        declare(people.session("new"), "count = 32");

        assertThat(problems()).singleElement().asString().contains(
                "counts-differ",
                "Instances with count = 32 take no keys of tenants while session " + session + " has count = 16.");
        assertThat(why()).contains("counts-differ");
    }

    @Test
    void aFailedMissedOrOverdueFiringIsShownWithItsCause() {
        stand("", "1 keys, digest ab");
        long token = stand(":acme", "");
        report(token, "due", Optional.of("It had no owner."), NONE);
        assertThat(problems()).singleElement().asString().contains("keys-missed", "For acme: It had no owner.");

        people.advance(Duration.ofSeconds(90));
        assertThat(problems().toString()).contains("keys-overdue", "UTC still runs, or waits for other keys");

        report(token, "done", NONE, Optional.of("no paper"));
        assertThat(problems().toString()).contains("sync has failed for 1 key of tenants: acme. For acme: no paper");
        assertThat(why()).contains("keys-failed", "keys-missed", "keys-overdue");

        people.endAsOperator(session);
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("sync is overdue since", "UTC: no instance takes keys of tenants.");
    }

    private long stand(String key, String value) {
        var body = new CandidateRequest(Optional.of(session), NONE, NONE, Optional.of(value), Optional.empty());
        return people.done(people.elections().enter("tenants:partitions" + key, "c", body, people.request()))
                .term()
                .orElseThrow();
    }

    private void declare(String by, String count) {
        var name = Optional.of(PartitionNames.ofCount("tenants"));
        var use = new UseNamesRequest.Use(Optional.of("election"), name, Optional.of(count));
        var unused = new NameService(node).use(by, new UseNamesRequest(Optional.of(List.of(use))), people.request());
    }

    private void report(long token, String stage, Optional<String> missed, Optional<String> failure) {
        var report = new KeyReport(
                Optional.of("acme"), Optional.of(token), Optional.of(firing.toString()), Optional.of(stage), missed,
                failure);
        var body = new KeyFiringsRequest(
                Optional.of(session), Optional.of(JobClocks.EVERY_TEN_SECONDS), Optional.of(List.of(report)));
        people.done(new PartitionService(node).report("tenants", "sync", body, people.request()));
    }

    private List<Item> problems() {
        return people.problems(people.table().president(), ReadAccess.ALL);
    }

    private List<String> why() {
        var explanations = people.explanations(people.table().president());
        return People.codes(people.done(explanations.partitions("tenants", ReadAccess.ALL, people.request())));
    }
}
