package dev.synod.node;

import static dev.synod.node.People.codes;
import static dev.synod.node.People.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.Subject;
import dev.synod.service.OperatorReason;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Why is this lock not free? Each test brings a cluster into the state that it asks about. */
class LockExplanationTest {

    private final People people = new People();
    private final String a = people.session("a");
    private final String b = people.session("b");

    @Test
    void itIsFree() {
        var why = people.whyLock("ledger");

        assertThat(why.answer()).isEqualTo("It is free.");
        assertThat(codes(why)).containsExactly("free");
    }

    @Test
    void anotherHoldsIt() {
        people.ask("ledger", a, "exclusive");
        people.advance(Duration.ofMinutes(3));
        people.ask("ledger", b, "exclusive");
        people.advance(Duration.ofSeconds(20));

        var why = people.whyLock("ledger");

        assertThat(why.answer()).isEqualTo(a + " has held it for 3 minutes. 1 other waits.");
        assertThat(codes(why)).containsExactly("held", "queue");
        assertThat(why.reasons().getFirst().about()).contains(new Subject(Subject.Kind.session, a));
        assertThat(why.reasons().getFirst().remedy().orElseThrow()).contains("synod locks break ledger");
        assertThat(why.reasons().getLast().text())
                .isEqualTo(b + " gets it next. It has waited for 20 seconds.");
    }

    @Test
    void aWriterWaitsForReadersAndReadersForTheWriter() {
        people.ask("ledger", a, "shared");
        people.ask("ledger", b, "exclusive");
        people.ask("ledger", people.session("c"), "shared");

        var why = people.whyLock("ledger");

        assertThat(why.answer()).isEqualTo("1 reader has it, and " + b + " waits to write. 2 others wait.");
        assertThat(reason(why, "writer-waits-for-readers").text()).contains("new readers wait behind it");
    }

    @Test
    void readersHoldItAndNobodyWaits() {
        people.ask("ledger", a, "shared");
        people.ask("ledger", b, "shared");

        assertThat(codes(people.whyLock("ledger"))).containsExactly("held-by-readers");
    }

    @Test
    void itsPermitsAreUsedUp() {
        people.ask("ledger", a, "permit");
        assertThat(codes(people.whyLock("ledger"))).containsExactly("permits-left");

        people.ask("ledger", b, "permit");
        people.ask("ledger", people.session("c"), "permit");

        var why = people.whyLock("ledger");
        assertThat(why.answer()).isEqualTo("2 of 2 permits are taken. 1 other waits.");
        assertThat(codes(why)).containsExactly("permits-used-up", "queue");
    }

    @Test
    void itsLockDelayRuns() {
        var dying = people.session("dying", "2s");
        people.ask("ledger", dying, "exclusive", "60s");
        people.advance(Duration.ofSeconds(12));

        var why = people.whyLock("ledger");

        assertThat(why.answer()).matches("Nobody gets it for another 5\\d seconds: its lock delay is running\\..*");
        assertThat(codes(why)).containsExactly("lock-delay", "holder-expired");
        assertThat(why.reasons().getFirst().text()).contains(dying);
    }

    @Test
    void aLockDelayDoesNotHideTheOtherHoldersOrAdviseToBreakThem() {
        var living = people.session("living");
        people.ask("ledger", living, "permit", "60s");
        people.ask("ledger", people.session("dying", "2s"), "permit", "60s");
        people.advance(Duration.ofSeconds(12));

        var why = people.whyLock("ledger");

        assertThat(why.reasons().toString()).contains("Wait 5").doesNotContain("synod locks break", "next request");
        assertThat(why.answer()).contains("It is held by " + living + ".");
    }

    @Test
    void itsHolderHasStoppedToSendKeepAlives() {
        var dying = people.session("dying", "30s");
        people.done(people.sessions().keepAlive(dying, people.request()).await());
        people.ask("ledger", dying, "exclusive");
        assertThat(codes(people.whyLock("ledger"))).containsExactly("held");

        people.advance(Duration.ofSeconds(25));

        assertThat(reason(people.whyLock("ledger"), "holder-silent").text())
                .startsWith(dying + " has sent no keep-alive for 25 seconds. If none comes, its session ends in 4 s");
    }

    @Test
    void itIsPartOfACircleOfWaits() {
        people.ask("ledger", a, "exclusive");
        people.ask("audit", b, "exclusive");
        people.ask("audit", a, "exclusive");
        people.ask("ledger", b, "exclusive");

        var why = people.whyLock("ledger");

        assertThat(why.answer()).contains("This does not end by itself");
        assertThat(why.reasons().getFirst().code()).isEqualTo("circle-of-waits");
        assertThat(why.reasons().getFirst().text())
                .startsWith(a + " waits for " + b + " (lock audit), and " + b + " waits for " + a + " (lock ledger).");
    }

    @Test
    void itsHolderWaitsForThoseInACircle() {
        var c = people.session("c");
        people.ask("ledger", c, "exclusive");
        people.ask("audit", a, "exclusive");
        people.ask("stock", b, "exclusive");
        people.ask("stock", a, "exclusive");
        people.ask("audit", b, "exclusive");
        people.ask("audit", c, "exclusive");

        var why = people.whyLock("ledger");

        assertThat(why.answer()).contains("This does not end by itself");
        assertThat(codes(why)).containsExactly("circle-of-waits", "held");
        assertThat(why.reasons().getFirst().text()).startsWith(c + " waits for " + a + " (lock audit), and ");
    }

    @Test
    void itsHolderWaitsForAnotherWhoWaitsForAThird() {
        var c = people.session("c");
        people.ask("ledger", a, "exclusive");
        people.ask("audit", b, "exclusive");
        people.ask("stock", c, "exclusive");
        people.ask("audit", a, "exclusive");
        people.ask("stock", b, "exclusive");

        var waits = reason(people.whyLock("ledger"), "holder-waits");

        assertThat(waits.text()).contains(a + " waits for " + b + " (lock audit), and " + b + " waits for " + c
                + " (lock stock)");
        assertThat(waits.about()).contains(new Subject(Subject.Kind.lock, "stock"));
    }

    @Test
    void itsHolderWaitsForItself() {
        people.ask("ledger", a, "exclusive");
        people.askForAll(a, "ledger");

        assertThat(codes(people.whyLock("ledger"))).contains("holder-waits-for-itself").doesNotContain("holder-waits");
    }

    @Test
    void itIsKeptForSomebodyWhoWantsAnotherLockToo() {
        people.ask("audit", a, "exclusive");
        people.askForAll(b, "audit", "ledger");
        people.ask("ledger", people.session("c"), "exclusive");

        var why = people.whyLock("ledger");

        assertThat(why.answer()).startsWith("Nobody holds it, but " + b + " is next");
        assertThat(codes(why)).containsExactly("waits-for-other-locks");
        assertThat(why.reasons().getFirst().about()).contains(new Subject(Subject.Kind.lock, "audit"));
    }

    @Test
    void anOperatorBrokeIt() {
        people.ask("ledger", a, "exclusive");
        var reason = new OperatorReason("anna", Optional.of("it hangs"));
        people.done(people.locks()
                .breakLock("ledger", Optional.empty(), reason, people.request()));

        var broken = reason(people.whyLock("ledger"), "broken");

        assertThat(broken.text()).startsWith("anna (\"it hangs\") took the lock from " + a);
    }

    @Test
    void anOperatorEndedTheSessionOfItsHolder() {
        people.ask("ledger", a, "exclusive");
        people.endAsOperator(a);

        assertThat(reason(people.whyLock("ledger"), "broken").text()).startsWith("anna took the lock from " + a);
    }

    @Test
    void theClusterHasNoMajority() {
        people.ask("ledger", a, "exclusive");
        var president = people.table().president();
        people.table().others(president).forEach(other -> people.table().kill(other.status().self()));
        people.advance(Duration.ofSeconds(5));

        var why = people.done(people.explanations(president).lock("ledger", ReadAccess.ALL, people.request()));

        assertThat(codes(why)).startsWith("no-quorum", "held");
        assertThat(why.answer()).startsWith("This instance hears no president");
    }

    @Test
    void namesThatMayNotBeReadAreLeftOut() {
        people.ask("ledger", a, "exclusive");
        people.ask("secret", b, "exclusive");
        people.ask("secret", a, "exclusive");

        var why = people.done(people.explanations(people.table().president())
                .lock("ledger", subject -> subject.name().equals("ledger"), people.request()));

        assertThat(codes(why)).contains("holder-waits");
        assertThat(why.toString()).contains("another lock", "another session", a).doesNotContain("secret", b);
        assertThat(why.reasons()).allSatisfy(reason -> assertThat(reason.about()).isEmpty());
    }

    @Test
    void anyNodeCanSayIt() {
        people.ask("ledger", a, "exclusive");
        people.advance(Duration.ofSeconds(1));

        for (var node : people.table().all()) {
            var why = people.done(people.explanations(node).lock("ledger", ReadAccess.ALL, people.request()));
            assertThat(codes(why)).isEqualTo(List.of("held"));
        }
    }
}
