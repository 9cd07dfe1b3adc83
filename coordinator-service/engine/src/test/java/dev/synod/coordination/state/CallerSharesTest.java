package dev.synod.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.api.ProblemList;
import dev.synod.coordination.Command;
import dev.synod.coordination.EventContent;
import dev.synod.coordination.EventDraft;
import dev.synod.coordination.JobView;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.Rules;
import dev.synod.coordination.RunView;
import dev.synod.coordination.event.Creators;
import dev.synod.coordination.event.EventLimits;
import dev.synod.coordination.name.ConsumerName;
import dev.synod.coordination.name.JobName;
import dev.synod.coordination.name.Position;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.coordination.name.TopicName;
import dev.synod.service.explanation.ApplicationFacts;
import dev.synod.service.explanation.ApplicationProblems;
import dev.synod.service.explanation.Viewer;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The caller "greedy" names topics and jobs without end. Each command is followed by a restart from a snapshot. */
class CallerSharesTest {

    /** One of them is the cluster's topic of sessions. */
    private static final int TOPICS = 101;

    private static final int JOBS = 20;

    private CoordinationState state = new CoordinationState(Quotas.STANDARD
            .with(new Quotas.OfRuns(JOBS, 10))
            .with(new EventLimits(2, 1 << 20, 1 << 20, TOPICS, 100, 1_900, 10, 100)));
    private Instant now = Instant.parse("2026-12-01T00:00:00Z");
    private Rules rules = Rules.NEWEST;
    private long slot;
    private final SessionId greedy = open("greedy");
    private final SessionId modest = open("modest");

    private Outcome say(Command command) {
        slot++;
        Outcome outcome = state.apply(new Position(slot), now, command, rules).outcome();
        state.check();
        byte[] written = state.write();
        state = CoordinationState.read(ByteBuffer.wrap(written));
        assertThat(state.write()).isEqualTo(written);
        return outcome;
    }

    private SessionId open(String caller) {
        var open = new Command.OpenSession(new ProcessName(caller), Play.TTL, Map.of(), Optional.empty());
        say(new Command.ByCaller(caller, Optional.empty(), Optional.empty(), open));
        return new SessionId(new ProcessName(caller), new Position(slot));
    }

    private Outcome publish(SessionId session, String topic) {
        var draft = new EventDraft("t", Optional.empty(), EventContent.Json.of("1"), List.of());
        return say(new Command.Publish(session, new TopicName(topic), List.of(draft), Optional.empty()));
    }

    private Outcome claim(SessionId session, String job) {
        return say(new Command.ClaimRun(new JobName(job), now, session, "runner", 1));
    }

    private Outcome run(SessionId session, String job) {
        var token = ((Outcome.RunFound) claim(session, job)).run().token();
        return say(new Command.FinishRun(new JobName(job), now, token, RunView.Verdict.SUCCEEDED, Optional.empty()));
    }

    /** Sends more requests than there are places, and returns how many were not refused. */
    private static long accepted(IntFunction<Outcome> request) {
        return IntStream.range(0, TOPICS + 10)
                .mapToObj(request)
                .filter(outcome -> !(outcome instanceof Outcome.QuotaReached))
                .count();
    }

    private List<String> jobs(String prefix) {
        return state.jobs(prefix, "", JOBS).stream().map(JobView::name).map(JobName::text).toList();
    }

    @Test
    void aCallerGetsNineTenthsOfTheTopicsThatOthersLeave() {
        rules = Rules.LEVEL_12;
        assertThat(accepted(i -> publish(greedy, "order-" + i))).isEqualTo(90);

        assertThat(publish(greedy, "more")).isEqualTo(new Outcome.QuotaReached("limit reached: 90 topics of caller"
                + " greedy, which is its share of 101. Delete some that are no longer used."));
        assertThat(publish(greedy, "order-0")).isInstanceOf(Outcome.Published.class);
        assertThat(accepted(i -> publish(modest, "bill-" + i))).isEqualTo(9);
        assertThat(publish(open("third"), "mail")).isInstanceOf(Outcome.Published.class);
    }

    @Test
    void aCallersNewTopicsReplaceItsOwnThatHaveNoCursor() {
        publish(modest, "bills");

        assertThat(accepted(i -> publish(greedy, "order-" + i))).isEqualTo(TOPICS + 10);

        assertThat(state.topics().creators().count("greedy")).isEqualTo(90);
        assertThat(state.topics().names()).contains("bills", "order-110").doesNotContain("order-0");
        state.topics().names().stream().filter(name -> name.startsWith("order-")).toList().forEach(name -> say(
                new Command.PutCursor(new TopicName(name), new ConsumerName("c"), 1, Command.Rewind.IGNORED)));
        assertThat(publish(greedy, "more")).isInstanceOf(Outcome.QuotaReached.class);
    }

    @Test
    void aProblemNamesTheCallerBeforeItIsRefused() {
        publish(modest, "bills");
        IntStream.range(0, 78).forEach(i -> publish(greedy, "order-" + i));
        assertThat(problems()).isEmpty();

        publish(greedy, "one-more");

        assertThat(problems()).singleElement().satisfies(problem -> {
            assertThat(problem.code()).isEqualTo("many-topics");
            assertThat(problem.text()).contains("81 of at most 101 topics", "Caller greedy has created most of them.");
        });
    }

    private List<ProblemList.Item> problems() {
        return ApplicationProblems.of(ApplicationFacts.of(state, List.of()), new Viewer(now, Viewer.ReadAccess.ALL));
    }

    @Test
    void theShareOutlivesTheSession() {
        rules = Rules.LEVEL_12;
        accepted(i -> publish(greedy, "order-" + i));
        say(new Command.CloseSession(greedy));

        assertThat(publish(open("greedy"), "more")).isInstanceOf(Outcome.QuotaReached.class);
    }

    @Test
    void aTopicStaysItsCreatorsIfAnotherCallerPublishesThere() {
        rules = Rules.LEVEL_12;
        accepted(i -> publish(greedy, "order-" + i));

        assertThat(accepted(i -> publish(modest, "order-" + i % 90))).isEqualTo(TOPICS + 10);
        assertThat(state.topics().creators().count("modest")).isZero();
    }

    @Test
    void aDeletedOrSilentTopicGivesItsPlaceBack() {
        rules = Rules.LEVEL_12;
        accepted(i -> publish(greedy, "order-" + i));

        say(new Command.DeleteTopic(new TopicName("order-5")));
        assertThat(accepted(i -> publish(greedy, "second-" + i))).isEqualTo(1);

        now = now.plus(Creators.UNUSED);
        assertThat(publish(greedy, "third")).isInstanceOf(Outcome.Published.class);
        assertThat(state.topics().names()).doesNotContain("order-0").contains("order-1");
    }

    @Test
    void aCallerCannotKeepAllJobsRunning() {
        assertThat(accepted(i -> claim(greedy, "job-" + i))).isEqualTo(18);

        assertThat(claim(greedy, "more")).isEqualTo(new Outcome.QuotaReached(
                "limit reached: 18 jobs with claimed runs, of caller greedy, which is its share of 20."
                        + " Delete unused jobs, or wait until runs have ended."));
        assertThat(claim(modest, "bills")).isInstanceOf(Outcome.RunFound.class);
    }

    @Test
    void aCallersNewJobsReplaceItsOwn() {
        IntStream.range(0, 5).forEach(i -> run(modest, "bills-" + i));

        IntStream.range(10, 60).forEach(i -> run(greedy, "job-" + i));

        assertThat(jobs("bills")).hasSize(5);
        assertThat(jobs("job")).hasSize(15).startsWith("job-45");
    }

    @Test
    void aNewJobOfAnotherCallerReplacesOneOfTheCallerThatHasMost() {
        IntStream.range(0, 5).forEach(i -> run(modest, "bills-" + i));
        IntStream.range(10, 25).forEach(i -> run(greedy, "job-" + i));

        run(modest, "bills-5");

        assertThat(jobs("bills")).hasSize(6);
        assertThat(jobs("job")).hasSize(14).startsWith("job-11");
    }

    @Test
    void aCallerWithAtMostHalfOfTheJobsReplacesTheOldestOfAll() {
        var third = open("third");
        IntStream.range(0, 5).forEach(i -> run(modest, "dead-a" + i));
        IntStream.range(0, 5).forEach(i -> run(third, "dead-b" + i));

        IntStream.range(10, 21).forEach(i -> run(greedy, "job-" + i));

        assertThat(jobs("job")).hasSize(11);
        assertThat(jobs("dead")).hasSize(9).startsWith("dead-a1");
    }

    @Test
    void aJobThatHasNotRunForAMonthGoesFirst() {
        IntStream.range(0, 5).forEach(i -> run(modest, "dead-" + i));
        now = now.plus(Creators.UNUSED);

        IntStream.range(10, 27).forEach(i -> run(greedy, "job-" + i));

        assertThat(jobs("job")).hasSize(17);
        assertThat(jobs("dead")).containsExactly("dead-2", "dead-3", "dead-4");
    }

    @Test
    void aPublishThatDeletesASilentTopicGetsItsPlace() {
        rules = Rules.LEVEL_12;
        publish(modest, "silent");
        now = now.plus(Creators.UNUSED);
        IntStream.range(0, 88).forEach(i -> publish(greedy, "order-" + i));
        IntStream.range(0, 8).forEach(i -> publish(modest, "bill-" + i));

        assertThat(publish(greedy, "far-beyond-its-share")).isInstanceOf(Outcome.Published.class);

        assertThat(state.topics().names()).doesNotContain("silent");
        assertThat(publish(greedy, "more")).isInstanceOf(Outcome.QuotaReached.class);
    }

    @Test
    void theNewVersionIsWrittenOnlyWhileItIsNeeded() {
        publish(modest, "bills");
        say(Ask.of("ledger", "reader").shared().command()); // its context is written after the creators
        assertThat(state.write()[0]).isEqualTo((byte) 4);

        say(new Command.DeleteTopic(new TopicName("bills")));

        assertThat(state.write()[0]).isEqualTo((byte) 3);
    }

    @Test
    void aCreatorOfSomethingThatDoesNotExistIsAContradiction() {
        state.apply(new Position(++slot), now, new Command.CloseSession(modest));
        state.topics().creators().created("nothing", Optional.of("modest"));

        assertThatThrownBy(state::check).hasMessageContaining("only a topic that exists has a creator");
    }
}
