package dev.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.api.PauseRequest;
import dev.synod.api.ProblemList.Item;
import dev.synod.api.ProblemList.Severity;
import dev.synod.api.Subject;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.node.port.Answer;
import dev.synod.node.port.NodeRelease;
import dev.synod.paxos.FeatureLevel;
import dev.synod.paxos.NodeId;
import dev.synod.service.explanation.Viewer.ReadAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What must somebody look at? */
class ProblemsTest {

    private final People people = new People();
    private final String a = people.session("a", "24h");
    private final String b = people.session("b", "24h");

    private List<Item> problems() {
        return people.problems(people.table().president(), ReadAccess.ALL);
    }

    private static List<String> codes(List<Item> problems) {
        return problems.stream().map(Item::code).toList();
    }

    @Test
    void aHealthyClusterHasNone() {
        people.ask("ledger", a, "exclusive");
        people.ask("ledger", b, "exclusive");
        people.finish(people.claim("invoices", people.now(), a), "succeeded", "812 rows");

        assertThat(people.table().all()).allSatisfy(node ->
                assertThat(people.problems(node, ReadAccess.ALL)).isEmpty());
    }

    @Test
    void aLockIsHeldForLongWhileOthersWait() {
        people.ask("alone", a, "exclusive");
        people.ask("ledger", a, "exclusive");
        people.ask("ledger", b, "exclusive");
        people.advance(Duration.ofMinutes(11));

        var problems = problems();

        assertThat(codes(problems)).containsExactly("lock-held-long");
        assertThat(problems.getFirst().text())
                .isEqualTo(a + " has held lock ledger for 11 minutes, and 1 request waits for it.");
        assertThat(problems.getFirst().about()).contains(new Subject(Subject.Kind.lock, "ledger"));
        assertThat(people.problems(people.table().president(), subject -> subject.kind() == Subject.Kind.job))
                .as("for a caller that may read no lock")
                .isEmpty();
    }

    @Test
    void sessionsWaitForEachOther() {
        people.ask("ledger", a, "exclusive");
        people.ask("audit", b, "exclusive");
        people.ask("audit", a, "exclusive");
        people.ask("ledger", b, "exclusive");

        var problems = problems();

        assertThat(codes(problems)).containsExactly("circle-of-waits");
        assertThat(problems.getFirst().severity()).isEqualTo(Severity.error);
    }

    /** Threads of one process share its session. */
    @Test
    void threadsOfTwoSessionsThatTakeTurnsAtOneLockAreNoProblem() {
        List.of(a, b).forEach(session -> people.ask("ledger", session, "exclusive"));
        List.of(a, b).forEach(session -> people.askAgain("ledger", session));

        assertThat(problems()).isEmpty();
        assertThat(People.codes(people.whyLock("ledger"))).doesNotContain("circle-of-waits", "holder-waits");
    }

    @Test
    void aBusyLockHidesNoCircleOfTheSameSessions() {
        List.of(a, b).forEach(session -> people.ask("archive", session, "exclusive"));
        people.askAgain("archive", a);
        List.of(b, a).forEach(session -> people.ask("ledger", session, "exclusive"));

        assertThat(problems()).singleElement().satisfies(circle -> assertThat(circle.text()).contains("ledger"));
    }

    @Test
    void aSessionEndsSoonWithWhatItHolds() {
        for (var process : List.of("idle", "dying")) {
            var session = people.session(process, "30s");
            people.done(people.sessions().keepAlive(session, people.request()).await());
            if (process.equals("dying")) {
                people.ask("ledger", session, "exclusive");
            }
        }
        people.ask("once", people.session("never-renewed", "30s"), "exclusive");
        people.advance(Duration.ofSeconds(25));

        var problems = problems();

        assertThat(codes(problems)).containsExactly("session-ends-soon");
        assertThat(problems.getFirst().text())
                .startsWith("dying@")
                .contains("no keep-alive for 25 seconds", "loses 1 lock and 0 places");
    }

    @Test
    void jobsFailedOrArePaused() {
        people.finish(people.claim("invoices", people.now(), a), "failed", "no paper");
        people.done(people.runs()
                .pause("reports", new PauseRequest(Optional.of("no need")), "anna", people.request()));
        people.claim("stock", people.now(), people.session("dying", "2s"));
        people.advance(Duration.ofSeconds(10));

        assertThat(codes(problems())).containsExactly("job-failed", "job-paused", "job-abandoned");
    }

    /** The API refuses such times, but another node may forward them. */
    @Test
    void aRunMayHaveATimeThatNoCalendarHas() {
        var session = people.table().openSession(Duration.ofSeconds(2));
        submit(new Command.ClaimRun(new JobName("early"), Instant.MIN, session, "p", 1));
        submit(new Command.ClaimRun(new JobName("late"), Instant.MAX, session, "p", 1));
        people.advance(Duration.ofSeconds(10));

        assertThat(problems()).extracting(Item::text).satisfiesExactly(
                first -> assertThat(first).contains(Instant.MIN.toString()),
                last -> assertThat(last).contains(Instant.MAX.toString()));
        assertThat(List.of("early", "late")).allSatisfy(job ->
                assertThat(people.whyJob(job, Optional.empty()).reasons()).isNotEmpty());
    }

    @Test
    void theNewestEventsOfManyTopicsLeaveNoRoomForOthers() {
        var session = people.table().openSession(Duration.ofHours(1));
        for (int topic = 0; topic < 50; topic++) {
            for (int event = 0; event < 3; event++) {
                publishLarge(session, topic);
            }
        }
        assertThat(problems()).as("while old events can make room").isEmpty();

        var outcomes = IntStream.range(50, 140).mapToObj(topic -> publishLarge(session, topic)).toList();

        assertThat(outcomes.getLast().toString()).contains("QuotaReached", "Events may use only half");
        assertThat(codes(problems())).containsExactly("little-room-for-events");
    }

    /** A cursor passes the event. Without one, the whole topic would give way. */
    private Answer<Outcome> publishLarge(SessionId session, int topic) {
        var draft = new EventDraft("t", Optional.empty(), new EventContent.Json(new byte[250_000]), List.of());
        var name = new TopicName("t" + topic);
        var answer = submit(new Command.Publish(session, name, List.of(draft), Optional.empty()));
        for (int sequence = 1; sequence <= 3; sequence++) { // one beyond the end is refused
            submit(new Command.PutCursor(name, new ConsumerName("reader"), sequence, Command.Rewind.IGNORED));
        }
        return answer;
    }

    private Answer<Outcome> submit(Command command) {
        return people.table().wait(people.table().president().submit(command, Duration.ofSeconds(5)));
    }

    @Test
    void aNodeIsSilentAndThenThereIsNoPresident() {
        var president = people.table().president();
        var others = people.table().others(president);
        people.table().kill(others.getFirst().status().self());
        people.advance(Duration.ofSeconds(15));

        var silent = new Subject(Subject.Kind.node, others.getFirst().status().self().toString());
        assertThat(people.table().all()).hasSize(2).allSatisfy(node ->
                assertThat(people.problems(node, ReadAccess.ALL)).singleElement().satisfies(problem -> {
                    assertThat(problem.code()).isEqualTo("node-silent");
                    assertThat(problem.about()).contains(silent);
                }));

        people.table().kill(others.getLast().status().self());
        people.advance(Duration.ofSeconds(15));

        var problem = people.problems(president, ReadAccess.ALL).getFirst();
        assertThat(problem.code()).isEqualTo("no-president");
        assertThat(problem.remedy().orElseThrow())
                .startsWith("Start the voters that are down.")
                .contains("synod snapshot", "synod restore");
    }

    /** Its clients are served through another voter, but the cluster would stop if that one failed. */
    @Test
    void aVoterKnowsThatItHearsThePresidentOnlyThroughAnother() {
        var president = people.table().president().status().self();
        var voter = people.table().others(people.table().president()).getFirst();
        people.table().cutOneWay(president, voter.status().self());
        people.advance(Duration.ofSeconds(15));

        assertThat(people.problems(voter, ReadAccess.ALL)).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo("node-silent");
            assertThat(problem.about()).contains(new Subject(Subject.Kind.node, president.toString()));
            assertThat(problem.text()).endsWith("only through another voter.");
        });
    }

    /** It follows the president like any other, but the cluster would stop if one more voter failed. */
    @Test
    void thePresidentKnowsThatAVoterWithANewDiskDoesNotVote() {
        var emptied = people.table().others(people.table().president()).getFirst().status().self();
        people.table().loseDisk(emptied);
        people.table().start(emptied);
        people.advance(Duration.ofSeconds(15));

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo("node-does-not-vote");
            assertThat(problem.about()).contains(new Subject(Subject.Kind.node, emptied.toString()));
        });
    }

    /** A voter with a new disk connects only to the president, so a follower cannot tell it from one that is down. */
    @Test
    void aFollowerSaysThatAVoterWithoutAConnectionMayHaveANewDiskAndWhomToAsk() {
        var followers = people.table().others(people.table().president());
        people.table().loseDisk(followers.getFirst().status().self());
        people.advance(Duration.ofSeconds(15));

        assertThat(people.problems(followers.getLast(), ReadAccess.ALL)).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo("node-silent");
            assertThat(problem.remedy().orElseThrow()).contains("its disk may be new or full", "synod doctor --url");
        });
    }

    @Test
    void aVoterWithANewDiskIsNotCountedAsAnObserver() {
        var emptied = people.table().others(people.table().president()).getFirst().status().self();
        people.table().loseDisk(emptied);
        people.table().start(emptied);
        people.advance(Duration.ofSeconds(15));

        assertThat(people.table().all()).allSatisfy(node -> assertThat(node.status().readers()).isZero());
    }

    @Test
    void aVoterThatWasDownIsNotSaidToRunWithoutVoting() {
        var down = people.table().others(people.table().president()).getFirst().status().self();
        people.table().kill(down);
        people.advance(Duration.ofSeconds(15));

        people.table().start(down);

        for (int step = 0; step < 20; step++) {
            people.advance(Duration.ofMillis(50));
            assertThat(codes(problems())).doesNotContain("node-does-not-vote");
        }
        assertThat(problems()).isEmpty();
    }

    @Test
    void anUpgradeHasNotComeToItsEnd() {
        people.upgrade(new NodeRelease("2.0", FeatureLevel.NEWEST + 1));

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo("upgrade-unfinished");
            assertThat(problem.remedy()).contains("synod upgrade --finish");
        });
    }

    @Test
    void votersThatRunAreNotToBeStarted() {
        var president = people.table().president();
        people.table().others(president).forEach(other -> people.table().fillDisk(other.status().self(), true));
        people.table().wait(president.submit(new Command.BreakLock(new LockName("ledger")), Duration.ofSeconds(5)));
        people.advance(Duration.ofSeconds(15));

        var problem = people.problems(president, ReadAccess.ALL).getFirst();

        assertThat(problem.code()).isEqualTo("no-president");
        assertThat(problem.remedy().orElseThrow()).contains("disks may be new or full").doesNotContain("Start");
    }

    @Test
    void aVoterThatDoesNotVoteNamesThatAsItsReason() {
        var president = people.table().president();
        var emptied = people.table().others(president).getFirst().status().self();
        people.table().kill(president.status().self());
        people.table().loseDisk(emptied);
        people.table().start(emptied);
        people.advance(Duration.ofSeconds(15));

        var node = people.table().all().stream().filter(each -> each.status().self().equals(emptied)).findFirst();
        var problem = people.problems(node.orElseThrow(), ReadAccess.ALL).getFirst();

        assertThat(problem.code()).isEqualTo("no-president");
        assertThat(problem.remedy().orElseThrow()).startsWith("This node does not vote");
    }

    /** Its connections stay open: the last president runs, but has stepped down. */
    @Test
    void anObserverSaysThatThePresidentIsGone() {
        var followers = people.table().others(people.table().president());
        people.table().start(new NodeId(9));
        people.advance(Duration.ofSeconds(5));
        var observer = people.table().node(9);
        assertThat(people.problems(observer, ReadAccess.ALL)).isEmpty();

        followers.forEach(follower -> people.table().kill(follower.status().self()));
        people.advance(Duration.ofSeconds(5));

        assertThat(codes(people.problems(observer, ReadAccess.ALL))).containsExactly("no-president");
    }

    @Test
    void aDiskIsFull() {
        var follower = people.table().others(people.table().president()).getFirst();
        people.table().fillDisk(follower.status().self(), true);
        people.ask("ledger", a, "exclusive");
        people.advance(Duration.ofSeconds(1));

        assertThat(codes(people.problems(follower, ReadAccess.ALL))).containsExactly("disk-full");
        assertThat(people.problems(follower, ReadAccess.ALL).toString())
                .contains("synod.node.data-dir", "synod.journal.url");
        people.advance(Duration.ofSeconds(15));
        assertThat(codes(problems())).containsExactly("node-does-not-vote");
    }
}
