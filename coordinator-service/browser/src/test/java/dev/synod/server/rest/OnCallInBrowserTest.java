package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.button;
import static dev.synod.server.rest.Browser.confirm;
import static dev.synod.server.rest.Browser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import dev.synod.node.port.NodeStatus.Peer;
import dev.synod.node.port.NodeStatus.Role;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.rest.Browser.Look;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** What somebody on call asks the dashboard, and what the history says after they have stepped in. */
@RestDoorTest
class OnCallInBrowserTest {

    private final String lock = Http.unique("ledger");
    private final String election = Http.unique("reports");

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    private Browser browser;

    @BeforeEach
    void start() {
        browser = Browser.start(http.port());
    }

    @AfterEach
    void close() {
        coordinator.forget();
        browser.close();
    }

    private void ask(String name, String hold, String session) {
        http.put("/v1/locks/" + name + "/holds/" + hold, "{\"session\":\"" + session + "\",\"queue\":true}").is(200);
    }

    private void stand(String candidate, String session, int priority) {
        var body = "{\"session\":\"%s\",\"priority\":%d}".formatted(session, priority);
        http.put("/v1/elections/" + election + "/candidates/" + candidate, body).is(200);
    }

    private Page operate(String address) {
        var page = browser.open(address, Look.LIGHT);
        assertThat(page.locator("#connection")).hasText("Live");
        press(page, "Operate");
        assertThat(page.locator("main")).isFocused();
        return page;
    }

    @Test
    void aSessionHasItsOwnHistory() {
        var body = "{\"process\":\"" + Http.unique("payout") + "\",\"ttl\":\"5m\"}";
        var session = http.post("/v1/sessions", body).text("id");
        http.post("/v1/sessions", body).is(201);

        var page = browser.open("#/sessions/" + session, Look.LIGHT);

        assertThat(page.locator(".events li")).containsText(new String[] {session + " began"});
        assertThat(page.locator(".events li")).hasCount(1);
        page.getByText("Show as a diagram").press("Enter");
        assertThat(page.getByText("1 found")).isVisible();
    }

    @Test
    void whoEndsASessionAndWhyIsInEachHistory() {
        var session = http.session();
        ask(lock, "a", session);
        stand("a", session, 0);
        var page = operate("#/sessions/" + session);

        press(page, "End the session");
        confirm(page, "it hangs");

        assertThat(page.locator(".events")).containsText(session + " was ended by anonymous: it hangs");
        assertThat(button(page, "End the session")).hasCount(0);
        assertThat(page.locator("main")).isFocused();
        var ofLock = browser.open("#/locks/" + lock, Look.LIGHT).locator("main");
        assertThat(ofLock).containsText(lock + " was taken from " + session + " by anonymous: it hangs");
        assertThat(ofLock).not().containsText("released");
        assertThat(browser.open("#/elections/" + election, Look.LIGHT).locator(".events"))
                .containsText(session + " was removed from the election " + election + " by anonymous: it hangs");
    }

    /** Other tests leave longer waits behind, so this one ends them first. */
    @Test
    void theFirstPageHasTheLongestWaitsAndASessionWhatItWaitsFor() {
        http.get("/v1/cluster/waits").json().path("waits").forEach(wait ->
                http.delete("/v1/sessions/" + wait.path("session").asString()).is(204));
        var holder = http.session();
        var first = http.session();
        var second = http.session();
        ask(lock, "a", holder);
        ask(lock, "b", first);
        ask(lock, "c", second);
        ask(lock + ".own", "c", second);
        stand("a", holder, 0);
        stand("c", second, 0);
        var page = browser.open("", Look.LIGHT);
        page.clock().setSystemTime(Instant.now().plusSeconds(8 * 60).toEpochMilli());

        assertThat(page.getByLabel("Longest waits").locator("td"))
                .hasText(new String[] {lock, first, "8 min", "1 of 2", holder + " for 8 min"});

        page.getByLabel("Longest waits").getByText(lock).press("Enter");
        page.getByLabel("Now").getByText(second).press("Enter");
        assertThat(page.getByLabel("Waits for").locator("td"))
                .hasText(new String[] {lock, "8 min", "2 of 2", holder + " for 8 min"});
        assertThat(page.getByLabel("Now").locator("li"))
                .hasText(new String[] {lock + ".own", election + ": stands by, while " + holder + " leads"});
    }

    @Test
    void aLeaderThatAnOperatorChoseIsNotToBeReplaced() {
        stand("A", http.session(), 10);
        stand("B", http.session(), 1);
        var page = operate("#/elections/" + election);

        press(page, "Make it the leader");
        confirm(page, "A is drained");

        var why = page.getByLabel("Why");
        assertThat(why.locator(".answer")).containsText(Pattern.compile("^B has led .*because an operator chose it"));
        assertThat(why).containsText("A is drained");
        assertThat(why).not().containsText(Pattern.compile("came later|synod elections transfer"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "waiting", "held"})
    void aListHasPagesInEachOrder(String order) {
        var session = http.session();
        IntStream.range(100, 236).forEach(number -> ask(lock + "." + number, "a", session));
        var page = browser.open("#/locks?sort=" + order, Look.LIGHT);

        page.getByLabel("Search locks").pressSequentially(lock + ".");
        assertThat(page).hasURL(Pattern.compile("search=" + lock + "\\.(&|$)"));
        assertThat(page.locator("tbody a").first()).hasText(lock + ".100");
        assertThat(page.locator(".foot p")).hasText("1 to 100, and there are more");
        press(page, "Next");

        assertThat(page.locator(".foot p")).hasText("101 to 136 of 136");
        assertThat(page.locator("tbody a").first()).hasText(lock + ".200");
        page.keyboard().press("Tab");
        assertThat(button(page, "Previous")).isFocused();
        http.delete("/v1/sessions/" + session).is(204);
        assertThat(page.locator(".foot .buttons")).isHidden();
    }

    @Test
    void aLongHistorySaysThatItHasMore() {
        var session = http.session();
        IntStream.range(0, 102).forEach(number -> ask(lock, "h" + number, session));

        var page = browser.open("#/locks/" + lock, Look.LIGHT);

        assertThat(page.getByLabel("Now")).containsText("and 1 more");
        assertThat(page.getByText("These are the newest 50.")).isVisible();
        http.delete("/v1/sessions/" + session).is(204);
    }

    @Test
    void aLinkIsOnTheNameAndNotInsideAnother() {
        var name = Http.unique("payout");
        var one = http.post("/v1/sessions", "{\"process\":\"" + name + "-0\",\"ttl\":\"5m\"}").text("id");
        var other = http.session();
        ask(name, "a", one);
        ask(lock, "a", other);
        ask(name, "b", other);
        ask(lock, "b", one);

        var problem = browser.open("", Look.LIGHT)
                .locator(".problems li")
                .filter(new Locator.FilterOptions().setHasText(one));

        assertThat(problem.locator("a")).hasText(lock);
        http.delete("/v1/locks/" + lock + "/holds/b").is(204);
        var link = browser.open("#/locks/" + lock, Look.LIGHT).getByLabel("Why").locator("a[href$='/" + name + "']");
        assertThat((String) link.evaluate("link => link.previousSibling.data")).endsWith(one + " (lock ");
    }

    @Test
    void theFocusReturnsToTheButtonOfADialog() {
        ask(lock, "a", http.session());
        var page = operate("#/locks/" + lock);

        press(page, "Break the lock");
        page.keyboard().press("Escape");
        assertThat(button(page, "Break the lock")).isFocused();

        page.keyboard().press("Enter");
        confirm(page, "it hangs");
        assertThat(button(page, "Break the lock")).hasCount(0);
        assertThat(page.locator("main")).isFocused();
    }

    @Test
    void onlyANodeThatAnswersCanBeMadePresident() {
        var heard = new Peer(new NodeId(2), Optional.of(Duration.ZERO), new Slot(10_000), Duration.ZERO);
        var silent = new Peer(new NodeId(3), Optional.of(Duration.ofMinutes(1)), Slot.ZERO, Duration.ZERO);
        coordinator.stands(ClusterTest.standing(new NodeId(1), Role.PRESIDING, Optional.of(1), heard, silent));

        var page = operate("");

        assertThat(page.locator("tr[data-key='3']")).containsText("does not answer");
        assertThat(page.locator("tr[data-key='2'] button")).hasText("Make it president");
        assertThat(button(page, "Make it president")).hasCount(1);
        assertThat(page.locator("tr[data-key='2'] td").nth(1)).hasText("no"); // it is not behind
    }

    @ParameterizedTest
    @ValueSource(ints = {320, 390, 730, 900})
    void theNavigationShowsEachPage(int width) {
        var page = browser.open("#/sessions", Look.PHONE);
        page.setViewportSize(width, 800);

        assertThat(page.locator("#pages").getByText("Diagram"))
                .isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
        assertThat(page.locator("tbody tr, .empty").first()).isVisible();
        Browser.assertFits(page);
    }
}
