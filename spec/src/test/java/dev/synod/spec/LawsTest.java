package dev.synod.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.Expectations.Expectation;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The laws of the house are defined in the specification, checked by a model, and seen broken by a mutant. */
class LawsTest {

    private static final List<String> MULTI_PAXOS =
            List.of("P1A", "P2C", "B1", "B2", "ONE_DECREE", "AGREEMENT", "PREFIX", "PERSIST_FIRST");
    private static final List<String> CONFIGURATIONS =
            Stream.concat(MULTI_PAXOS.stream(), Stream.of("OPENED")).toList();
    private static final List<String> LOCKS = List.of("TOKEN_GROWS", "ONE_HOLDER", "FENCED");
    private static final List<String> TIMED_HOLDS = List.of("KEPT_AT_WORK", "KEPT_AT_LEAST", "NOT_LEFT_BEHIND");
    private static final List<String> GUARD_ROWS = List.of("FENCED", "NO_LOST_UPDATE", "LIVE_PASSES");
    private static final List<String> ELECTIONS = List.of("TOKEN_GROWS", "ONE_LEADER", "TERM_GROWS");
    private static final List<String> PARTITIONS = List.of("FINISHED_FIRST", "ALL_OWNED", "EVEN", "NO_NEEDLESS_MOVE");
    private static final List<String> KEY_FIRINGS =
            List.of("KEY_COMMITS_ONCE", "KEY_FIRING_KEPT", "KEY_CATCHES_UP", "NEW_KEY_WAITS");
    private static final List<String> MANY_LOCKS =
            List.of("ONE_HOLDER", "ALL_OR_NONE", "TOKEN_GROWS", "FIFO", "NO_DEADLOCK", "WITHHELD");
    private static final List<String> RUNS = List.of(
            "ONE_RUN",
            "NEVER_TWICE_FINISHED",
            "FINISHED_FOR_GOOD",
            "STALE_OUTCOME_REFUSED",
            "ATTEMPTS",
            "TOKEN_GROWS",
            "NO_OVERLAP",
            "NOTHING_WHILE_PAUSED",
            "NOTHING_AFTER_THE_END");
    private static final List<String> REPEATED_RUNS =
            List.of("AGAIN_ONLY_ON_REQUEST", "SUCCESS_NEEDS_FORCE", "REQUEST_USED_ONCE", "RETRIES");
    private static final List<String> DUE_WORK =
            List.of("RUN_OR_SHOWN", "TRUE_CAUSE", "ONE_SUCCESS", "NOT_BESIDE_ITSELF", "ONLY_WHAT_IS_DUE");
    private static final List<String> NAMES = List.of("ONE_VALUE", "REFUSED_FOR_CAUSE");
    private static final List<String> FIRING_ROWS = List.of("ONE_COMMIT", "SUCCESS_IS_COMMITTED");
    private static final List<String> OUTBOX =
            List.of("STORED_ONCE", "ONLY_COMMITTED", "NONE_LOST", "CAUSE_FIRST", "UNREAD_KEPT", "APPLIED_ONCE");
    private static final List<String> CLOCKS = List.of(
            "CLOCK_CONDITION",
            "EXACT",
            "SAFE_SIDE",
            "NO_MORE_THAN_THAT",
            "LINEAR",
            "SEQUENCE_GAPLESS",
            "BOUNDED",
            "KEPT");
    /** Where contexts have room for few processes. */
    private static final List<String> FLOORS = Stream.concat(
                    CLOCKS.stream().filter(law -> !law.equals("EXACT")), Stream.of("SHORT"))
            .toList();
    private static final List<String> SESSIONS = List.of("GIVES_UP_FIRST");
    private static final List<String> SHARED_LOG = List.of("PREFIX", "TOKEN_GROWS", "GIVES_UP_FIRST");
    private static final List<String> UPGRADE = List.of("AGREEMENT", "UNDERSTOOD", "WAY_BACK");

    @TestFactory
    Stream<DynamicTest> everyLawIsDefinedAndChecked() {
        return Stream.of(
                        laws("MultiPaxos", "MCLedger", MULTI_PAXOS),
                        laws("MultiPaxos", "MCCatchUp", MULTI_PAXOS),
                        laws("MultiPaxos", "MCTruncate", MULTI_PAXOS),
                        laws("MultiPaxos", "MCChanges", CONFIGURATIONS),
                        laws("MultiPaxos", "MCAhead", CONFIGURATIONS),
                        laws("MultiPaxos", "MCSnapshots", CONFIGURATIONS),
                        laws("Locks", "MCFencing", LOCKS),
                        laws("GuardRows", "MCGuardRows", GUARD_ROWS),
                        laws("GuardRows", "MCRemovedRows", GUARD_ROWS),
                        laws("TimedHolds", "MCTimedHolds", TIMED_HOLDS),
                        laws("Elections", "MCElections", ELECTIONS),
                        laws("Partitions", "MCPartitions", PARTITIONS),
                        laws("KeyFirings", "MCKeyFirings", KEY_FIRINGS),
                        laws("ManyLocks", "MCManyLocks", MANY_LOCKS),
                        laws("ManyLocks", "MCRing", MANY_LOCKS),
                        laws("Runs", "MCRuns", RUNS),
                        laws("RepeatedRuns", "MCRepeatedRuns", REPEATED_RUNS),
                        laws("DueWork", "MCDueWork", DUE_WORK),
                        laws("Names", "MCNames", NAMES),
                        laws("FiringRows", "MCFiringRows", FIRING_ROWS),
                        laws("FiringRows", "MCFiringInserts", FIRING_ROWS),
                        laws("Outbox", "MCOutbox", OUTBOX),
                        laws("Outbox", "MCRestoredOutbox", OUTBOX),
                        laws("Outbox", "MCCursors", OUTBOX),
                        laws("CausalClocks", "MCStamps", CLOCKS),
                        laws("CausalClocks", "MCRetire", CLOCKS),
                        laws("CausalClocks", "MCTopics", CLOCKS),
                        laws("CausalClocks", "MCClusterEvents", CLOCKS),
                        laws("CausalClocks", "MCFloors", FLOORS),
                        laws("CausalClocks", "MCFloorsLeft", FLOORS),
                        laws("Sessions", "MCSessions", SESSIONS),
                        laws("SharedLog", "MCSharedLog", SHARED_LOG),
                        laws("Upgrade", "MCUpgrade", UPGRADE),
                        laws("Upgrade", "MCObservers", UPGRADE))
                .flatMap(tests -> tests);
    }

    @TestFactory
    Stream<DynamicTest> everyLawIsSeenBroken() {
        var broken = Expectations.in(Expectations.MUTANTS).stream().map(Expectation::found).toList();
        return Stream.of(
                        CONFIGURATIONS,
                        LOCKS,
                        GUARD_ROWS,
                        TIMED_HOLDS,
                        ELECTIONS,
                        PARTITIONS,
                        KEY_FIRINGS,
                        MANY_LOCKS,
                        RUNS,
                        REPEATED_RUNS,
                        DUE_WORK,
                        NAMES,
                        OUTBOX,
                        CLOCKS,
                        FLOORS,
                        SESSIONS,
                        UPGRADE)
                .flatMap(List::stream)
                .distinct()
                .map(law -> DynamicTest.dynamicTest(law, () -> assertThat(broken).contains(law)));
    }

    private static Stream<DynamicTest> laws(String module, String model, List<String> laws) {
        return laws.stream().map(law -> DynamicTest.dynamicTest(module + " " + model + " " + law, () -> {
            assertThat(Expectations.text(module + ".tla")).containsPattern("(?m)^" + Pattern.quote(law) + " ==");
            assertThat(Expectations.text("models/" + model + ".cfg")).containsPattern("\\b" + law + "\\b");
        }));
    }
}
