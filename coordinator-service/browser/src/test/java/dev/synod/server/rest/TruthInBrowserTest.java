package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.button;
import static dev.synod.server.rest.Browser.confirm;
import static dev.synod.server.rest.Browser.press;

import com.microsoft.playwright.Page;
import dev.synod.server.rest.Browser.Look;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Does a page do what it seems to do, and keep its user's place? */
@RestDoorTest
class TruthInBrowserTest {

    private static final Instant NIGHT = Instant.parse("2026-01-01T02:00:00Z");

    private final String name = Http.unique("billing");

    @Autowired
    private Http http;

    private Browser browser;

    @BeforeEach
    void start() {
        browser = Browser.start(http.port());
    }

    @AfterEach
    void close() {
        browser.close();
    }

    private Page operate(String address) {
        var page = browser.open(address, Look.LIGHT);
        assertThat(page.locator("#connection")).hasText("Live");
        press(page, "Operate");
        assertThat(page.locator("main")).isFocused();
        return page;
    }

    private void stand(String election) {
        http.put("/v1/elections/" + election + "/candidates/a", "{\"session\":\"" + http.session() + "\"}").is(200);
    }

    private void fail(String session, Instant firing) {
        var run = "/v1/jobs/" + name + "/runs/" + firing;
        long token = http.put(run, "{\"session\":\"" + session + "\"}").is(200).number("fencingToken");
        http.post(run + "/outcome", "{\"fencingToken\":" + token + ",\"outcome\":\"failed\"}").is(200);
    }

    @Test
    void theCursorOfAListenerThatRunsIsNotDeleted() {
        var cursor = "/v1/topics/" + Http.unique("orders") + "/consumers/" + name;
        http.put(cursor, "{\"sequence\":0}").is(200);
        stand("listener:" + name);
        var page = operate("#/listeners?search=" + name); // by the listener's name, not the topic's

        press(page, "Delete the cursor");
        assertThat(page.locator("dialog")).containsText("process old ones a second time");
        assertThat(page.getByLabel("gone for good")).isFocused();
        page.keyboard().press("Enter");
        assertThat(page.locator("dialog :invalid").last()).isFocused();
        page.keyboard().press("Space");
        page.locator("dialog .primary").click();

        assertThat(page.locator("dialog")).containsText("Nothing was deleted: " + name + " still runs");
        http.get(cursor).is(200);
    }

    @Test
    void blanksAreNoReasonAndNoName() {
        http.hold(name, "a", http.session()).is(200);
        var page = operate("#/locks/" + name);

        press(page, "Break the lock");
        page.keyboard().type("   ");
        page.keyboard().press("Enter");

        assertThat(page.locator("dialog input:invalid")).isFocused();
        Assertions.assertThat(http.get("/v1/locks/" + name).json().path("holders")).hasSize(1);

        var list = browser.open("#/listeners", Look.LIGHT);
        list.getByLabel("Search listeners").pressSequentially("two words");
        assertThat(list.locator("main")).containsText("No name contains \"two words\".");
    }

    @Test
    void aMistypedJobCannotBePaused() {
        var page = operate("#/jobs/" + name);

        assertThat(page.locator("main")).containsText("The cluster does not know this job");
        assertThat(button(page, "Pause the job")).hasCount(0);
    }

    @Test
    void theFocusStaysAtWhatWasChanged() {
        fail(http.session(), NIGHT);
        var page = operate("#/jobs/" + name);

        press(page, "Pause the job");
        confirm(page, "an audit");
        assertThat(button(page, "Resume the job")).isFocused();
        page.keyboard().press("Enter");
        page.locator("dialog .primary").press("Enter");
        assertThat(button(page, "Pause the job")).isFocused();

        press(page, "Run again");
        confirm(page, "the bank is back");
        assertThat(button(page, "Drop the request")).isVisible();
        page.keyboard().press("Tab");
        assertThat(button(page, "Drop the request")).isFocused();
    }

    @Test
    void anOlderPageOfAJobHasAnAddress() {
        var session = http.session();
        IntStream.range(0, 22).forEach(day -> fail(session, NIGHT.plus(Duration.ofDays(day))));
        var page = browser.open("#/jobs/" + name, Look.LIGHT);

        press(page, "Older");
        assertThat(page.locator(".runs tbody tr")).hasCount(2);
        page.reload();

        assertThat(page.locator(".runs tbody tr")).hasCount(2);
        press(page, "Newer");
        assertThat(page.locator(".runs tbody tr")).hasCount(20);
    }

    @Test
    void theKeysOfPartitionsDoNotBuryTheElections() {
        List.of(name + ":partitions:acme", name + ":partitions:zeta", name + "z").forEach(this::stand);

        var page = browser.open("#/elections?search=" + name, Look.LIGHT);

        assertThat(page.locator("tbody td:first-child")).hasText(new String[] {name + "z"});
    }

    @Test
    void anEndedSessionGivesNoAdviceForPrograms() {
        var session = http.session();
        http.delete("/v1/sessions/" + session).is(204);

        var page = browser.open("#/sessions/" + session, Look.LIGHT);

        assertThat(page.getByLabel("Now")).hasText("This session has ended, and all that it held is released.");
    }
}
