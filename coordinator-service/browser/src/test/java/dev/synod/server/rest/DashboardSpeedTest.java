package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.coordination.Command;
import dev.synod.coordination.LockMode;
import dev.synod.coordination.Outcome;
import dev.synod.coordination.name.AttemptId;
import dev.synod.coordination.name.HoldName;
import dev.synod.coordination.name.LockName;
import dev.synod.coordination.name.ProcessName;
import dev.synod.coordination.name.SessionId;
import dev.synod.node.Node;
import dev.synod.node.port.Answer;
import dev.synod.node.port.ClusterNode;
import dev.synod.node.port.NodeClock;
import dev.synod.node.port.NodeSettings.Limits;
import dev.synod.server.rest.Browser.Look;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;

/** How fast the dashboard is if there is much to show. */
@RestDoorTest
@Import(DashboardSpeedTest.LargeNode.class)
@Isolated("it measures times")
class DashboardSpeedTest {

    private static final Duration WITHIN = Duration.ofSeconds(30);

    private static final String NEXT_FRAME =
            "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))";

    /** The state of 100,000 locks is larger than a node with little memory accepts. */
    @TestConfiguration
    static class LargeNode {

        @Bean
        @Primary
        Node largeNode() {
            return ServerUnderTest.node(NodeClock.MACHINE, Limits.STANDARD.withCapacity(256L << 20));
        }
    }

    @Autowired
    private Http http;

    @Autowired
    private ClusterNode coordinator;

    private void fill(String name, int sessions, int locksOfEach) {
        IntStream.range(0, sessions).forEach(number -> {
            var open = new Command.OpenSession(
                    new ProcessName(name + number), Duration.ofHours(1), Map.of(), Optional.empty());
            var opened = (Outcome.SessionOpened) outcome(coordinator.submit(open, WITHIN));
            var locks = IntStream.range(0, locksOfEach)
                    .mapToObj(lock -> coordinator.submit(acquire(opened.session().id(), name, number, lock), WITHIN))
                    .toList();
            locks.forEach(lock -> assertThat(outcome(lock)).isInstanceOf(Outcome.Held.class));
        });
    }

    private static Command acquire(SessionId session, String name, int process, int lock) {
        return new Command.Acquire(
                new LockName("%s.%03d.%04d".formatted(name, process, lock)),
                new HoldName("h"),
                new Command.Owner.InSession(session),
                LockMode.EXCLUSIVE,
                Duration.ZERO,
                new Command.Waiting.No(),
                new AttemptId(lock));
    }

    private static Outcome outcome(CompletableFuture<Answer<Outcome>> answer) {
        return ((Answer.Done<Outcome>) answer.join()).value();
    }

    @Test
    void aHundredThousandLocksAreShownInASecondAndSearchedInLess() {
        try (var browser = Browser.start(http.port())) {
            fill("load", 100, 1_000);
            browser.open("#/locks", Look.LIGHT).locator("tbody tr").first().waitFor(); // the JVM compiles first

            long begun = System.nanoTime();
            var page = browser.open("#/locks", Look.LIGHT);
            assertThat(page.locator("tbody tr")).hasCount(100);
            long shown = System.nanoTime() - begun;

            // Measured in the page, from the last key to the result.
            page.evaluate("""
                    () => {
                      const field = document.querySelector('input[type=search]');
                      field.addEventListener('input', () => window.begun = performance.now());
                      new MutationObserver(() => window.took ??= performance.now() - window.begun)
                          .observe(document.querySelector('main .table'), {childList: true, subtree: true});
                    }""");
            page.locator("input[type=search]").fill("099.0999");
            assertThat(page.locator("tbody tr")).hasCount(1);
            var searched = (Number) page.evaluate("window.took");

            System.out.println("first view " + shown / 1_000_000 + " ms, search " + searched.intValue() + " ms");
            assertThat(Duration.ofNanos(shown)).isLessThan(Duration.ofSeconds(1));
            assertThat(searched.intValue()).isLessThan(300);
        }
    }

    /** 1,000 locks, 500 sessions and 2,000 events, while there are always changes. */
    @Test
    void noFrameTakesLongWhileThingsChange() {
        try (var browser = Browser.start(http.port())) {
            fill("busy", 500, 2);
            var session = http.session();
            var page = browser.open("", Look.LIGHT);
            assertThat(page.locator(".events li").first()).isVisible();

            var longest = browser.longestTask(page, () -> {
                for (String address : List.of("locks", "sessions", "topics/synod.locks", "sessions/" + session, "")) {
                    page.evaluate("address => { location.hash = '#/' + address; }", address);
                    for (int change = 0; change < 40; change++) {
                        String hold = "h" + address.length();
                        http.hold("busy." + change, hold, session).is(200);
                        http.delete("/v1/locks/busy." + change + "/holds/" + hold).is(204);
                        page.evaluate(NEXT_FRAME);
                    }
                }
            });

            System.out.println("longest frame " + longest.toMillis() + " ms");
            assertThat(longest).isBetween(Duration.ofMillis(1), Duration.ofMillis(100));
        }
    }
}
