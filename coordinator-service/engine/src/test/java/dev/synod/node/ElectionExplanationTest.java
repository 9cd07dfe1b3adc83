package dev.synod.node;

import static dev.synod.node.People.codes;
import static dev.synod.node.People.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.TransferLeadRequest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Why does this candidate lead, and not that one? */
class ElectionExplanationTest {

    private final People people = new People();
    private final String a = people.session("a");
    private final String b = people.session("b");

    @Test
    void nobodyEverStood() {
        var why = people.whyElection("reports");

        assertThat(why.answer()).isEqualTo("Nobody leads, because there is no candidate.");
        assertThat(codes(why)).containsExactly("no-candidate");
    }

    @Test
    void theFirstLeadsAlsoWhereALaterOneHasAHigherPriority() {
        people.stand("reports", a, 0);
        people.stand("reports", b, 9);
        people.stand("reports", people.session("c"), 0);
        people.advance(Duration.ofMinutes(2));

        var why = people.whyElection("reports");

        assertThat(why.answer()).isEqualTo("a has led for 2 minutes. 2 other candidates stand by.");
        assertThat(codes(why)).containsExactly("leads", "stood-first", "came-later", "stands-by");
        assertThat(reason(why, "came-later").remedy().orElseThrow()).contains("transfer reports b");
    }

    @Test
    void theLeaderBeforeLostItsSession() {
        people.stand("reports", people.session("dying", "2s"), 0);
        people.stand("reports", a, 0);
        people.stand("reports", b, 0);
        people.advance(Duration.ofSeconds(10));

        var why = people.whyElection("reports");

        assertThat(codes(why)).containsExactly("leads", "leader-expired", "is-next");
        assertThat(reason(why, "leader-expired").text()).contains("dying", "expired");
    }

    @Test
    void theLeaderBeforeStopped() {
        people.stand("reports", a, 0);
        people.stand("reports", b, 0);
        people.done(people.sessions().close(a, people.request()));

        assertThat(codes(people.whyElection("reports"))).containsExactly("leads", "leader-stopped");
    }

    @Test
    void aCandidateIsNoneAnyMore() {
        people.stand("reports", a, 0);
        people.stand("reports", people.session("dying", "2s"), 0);
        people.stand("reports", b, 0);
        people.advance(Duration.ofSeconds(10));
        people.done(people.elections().withdraw("reports", "b", people.request()));

        var why = people.whyElection("reports");

        assertThat(codes(why))
                .containsExactly("leads", "stood-first", "candidate-withdrew", "candidate-expired");
        assertThat(reason(why, "candidate-expired").text()).startsWith("dying is no longer a candidate since ");
    }

    @Test
    void theLastCandidateWithdrew() {
        people.stand("reports", a, 0);
        people.done(people.elections().withdraw("reports", "a", people.request()));

        assertThat(codes(people.whyElection("reports"))).containsExactly("no-candidate", "leader-withdrew");
    }

    @Test
    void anOperatorRemovedTheLeader() {
        people.stand("reports", a, 0);
        people.stand("reports", b, 0);
        people.endAsOperator(a);

        assertThat(codes(people.whyElection("reports"))).contains("leader-removed").doesNotContain("handed-over");
    }

    @Test
    void anOperatorHandedTheLeadOver() {
        people.stand("reports", a, 0);
        people.stand("reports", b, 0);
        var body = new TransferLeadRequest(Optional.of("b"), Optional.of("a is drained"));
        people.done(people.elections().transfer("reports", body, "anna", people.request()));

        var why = people.whyElection("reports");

        assertThat(codes(why)).containsExactly("leads", "handed-over", "is-next");
        assertThat(reason(why, "handed-over").text()).isEqualTo("anna (\"a is drained\") handed the lead over to b.");
    }

    @Test
    void anOperatorChoseTheLowerPriority() {
        people.stand("reports", a, 10);
        people.stand("reports", b, 1);
        var body = new TransferLeadRequest(Optional.of("b"), Optional.of("a is drained"));
        people.done(people.elections().transfer("reports", body, "anna", people.request()));
        people.stand("reports", people.session("c"), 5);

        var why = people.whyElection("reports");

        assertThat(why.answer()).contains("because an operator chose it");
        assertThat(codes(why)).containsExactly("leads", "handed-over", "passed-over", "passed-over");
        assertThat(why.reasons()).allMatch(reason -> reason.remedy().isEmpty());
    }

    @Test
    void aCandidateThatRaisedItsPriorityDidNotComeLater() {
        var first = people.session("first");
        people.stand("reports", first, 0);
        people.stand("reports", a, 1);
        people.stand("reports", b, 2);
        people.done(people.sessions().close(first, people.request()));
        people.stand("reports", a, 3);

        assertThat(codes(people.whyElection("reports"))).containsExactly("leads", "leader-stopped", "higher-priority");
    }
}
