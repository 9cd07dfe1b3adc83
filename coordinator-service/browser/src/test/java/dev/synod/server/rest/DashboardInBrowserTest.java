package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.synod.node.port.NodeStatus.Peer;
import dev.synod.node.port.NodeStatus.Role;
import dev.synod.paxos.NodeId;
import dev.synod.paxos.Slot;
import dev.synod.server.rest.Browser.Look;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The dashboard, as people use it, with an instance that knows no callers. */
@RestDoorTest
class DashboardInBrowserTest {

    @Autowired
    private Http http;

    @Autowired
    private ScriptedCoordinator coordinator;

    private Browser browser;
    private String session = "";
    private String lock = "";

    @BeforeEach
    void hold() {
        browser = Browser.start(http.port());
        session = http.session();
        lock = Http.unique("ledger");
        hold(lock, session, "a");
    }

    @AfterEach
    void closePages() {
        coordinator.forget();
        browser.close();
    }

    private void hold(String lock, String session, String hold) {
        http.put("/v1/locks/" + lock + "/holds/" + hold, "{\"session\":\"" + session + "\",\"queue\":true}").is(200);
    }

    @Test
    void theFirstPageShowsTheNodesAndWhatChanged() {
        var page = browser.open("", Look.LIGHT);

        assertThat(page.getByRole(AriaRole.HEADING).first()).containsText("Node 1 works alone");
        assertThat(page.locator(".president")).hasText("president");
        assertThat(page.locator(".events")).containsText(session + " got the lock " + lock);
        assertThat(page.locator("#connection")).hasText("Live");

        http.delete("/v1/locks/" + lock + "/holds/a").is(204);
        assertThat(page.locator(".events")).containsText(session + " released the lock " + lock);
    }

    /** It hears only its source and the president. */
    @Test
    void aSidecarDoesNotClaimThatAllNodesWork() {
        var president = new Peer(new NodeId(1), Optional.of(Duration.ZERO), Slot.ZERO, Duration.ZERO);
        var unheard = new Peer(new NodeId(2), Optional.empty(), Slot.ZERO, Duration.ZERO);
        coordinator.stands(ClusterTest.standing(new NodeId(9), Role.FOLLOWING, Optional.of(1), president, unheard));

        var page = browser.open("", Look.LIGHT);

        assertThat(page.getByRole(AriaRole.HEADING).first()).hasText("This node works, and node 1 presides");
        assertThat(page.getByText("only a voter sees whether the other voters work")).isVisible();
    }

    /** A follower does not know whether such a node runs at all. */
    @Test
    void aNodeThatJoinsIsNotSaidToWork() {
        var president = new Peer(new NodeId(1), Optional.of(Duration.ZERO), Slot.ZERO, Duration.ZERO);
        var joining = new Peer(new NodeId(9), Optional.empty(), Slot.ZERO, Duration.ZERO);
        coordinator.stands(ClusterTest.standing(new NodeId(2), Role.FOLLOWING, Optional.of(1), president, joining));

        var page = browser.open("", Look.LIGHT);

        assertThat(page.getByRole(AriaRole.HEADING).first()).hasText("Node 9 does not vote yet, and node 1 presides");
    }

    @Test
    void aLockSaysWhoHasItAndWhoWaits() {
        var other = http.session();
        var page = browser.open("#/locks/" + lock, Look.LIGHT);
        assertThat(page.getByText("Held by")).isVisible();
        assertThat(page.getByLabel("Now")).containsText(session);

        hold(lock, other, "b");
        assertThat(page.getByLabel("Now")).containsText("1 process waiting");
        http.delete("/v1/locks/" + lock + "/holds/a").is(204);

        assertThat(page.locator("dl")).containsText(other);
        assertThat(page.locator(".events")).containsText(session + " released the lock");
    }

    @Test
    void aSearchHasAnAddressThatCanBeSent() {
        var page = browser.open("#/locks", Look.LIGHT);
        page.getByLabel("Search locks").pressSequentially(lock.toUpperCase(Locale.ROOT));

        assertThat(page.locator("tbody tr")).hasCount(1);
        assertThat(page).hasURL(Pattern.compile(".*#/locks\\?search=" + lock.toUpperCase(Locale.ROOT)));
        page.reload();
        assertThat(page.locator("tbody tr")).hasCount(1);
        page.locator("tbody a").first().click();
        assertThat(page.getByRole(AriaRole.HEADING).first()).hasText(lock);
    }

    @Test
    void aNameCannotRunAnything() {
        http.put("/v1/locks/" + lock + "/holds/x", "{\"session\":\"" + session + "\",\"queue\":true}");
        var job = Http.unique("job");
        http.put("/v1/jobs/" + job + "/pause", "{\"reason\":\"<img src=x onerror=alert(1)>\"}").is(200);

        var page = browser.open("#/jobs/" + job, Look.LIGHT);

        assertThat(page.locator("dl")).containsText("<img src=x onerror=alert(1)>");
        assertThat(page.locator("main img")).hasCount(0);
    }

    @Test
    void onlyAnOperatorSeesButtonsThatChangeSomething() {
        var page = browser.open("#/locks/" + lock, Look.LIGHT);
        assertThat(page.getByText("Held by")).isVisible();
        assertThat(button(page, "Break the lock")).hasCount(0);

        button(page, "Operate").click();
        button(page, "Break the lock").click();
        page.getByLabel("Reason").pressSequentially("its holder hangs");
        page.locator("dialog .primary").click();

        assertThat(page.getByLabel("Now")).containsText("Nobody holds this lock.");
        assertThat(page.locator(".events")).containsText("its holder hangs");
        assertThat(http.get("/v1/locks/" + lock).json().path("holders")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LIGHT", "PHONE"})
    void aStuckListenerShowsItsLagAndErrorAndCanSkipTheEvent(Look look) {
        var topic = Http.unique("orders");
        var cursor = "/v1/topics/" + topic + "/consumers/billing.invoices";
        long revision = http.put(cursor, "{\"sequence\":0,\"store\":\"database\",\"revision\":0}").number("revision");
        for (int event = 0; event < 3; event++) {
            http.post("/v1/topics/" + topic + "/events", "{\"session\":\"" + session + "\",\"type\":\"placed\"}")
                    .is(201);
        }
        http.put("/v1/topics/" + topic + "/consumers/mail", "{\"sequence\":3,\"holds\":false}").is(200);
        var error = "java.lang.IllegalStateException: <b>no account</b> " + "x".repeat(200);
        http.put(cursor, """
                {"sequence":1,"revision":%d,"error":{"sequence":2,"attempts":4,"message":"%s"}}"""
                .formatted(revision, error)).is(200);

        var page = browser.open("#/listeners", look);
        page.getByLabel("Search listeners").pressSequentially(topic);
        assertThat(page.locator("tbody tr")).hasCount(2);
        var row = page.locator("tbody tr").first();
        assertThat(row.locator("[data-title=Unread]")).hasText("2");
        assertThat(row).containsText(Pattern.compile("fails with event 2 for .*, 4 attempts"));
        assertThat(row.locator("code")).hasText(error);
        assertThat(button(page, "Skip the event")).hasCount(0);
        assertThat(page.evaluate("document.querySelector('table').offsetWidth <= innerWidth")).isEqualTo(true);

        button(page, "Operate").click();
        assertThat(button(page, "Skip the event")).isVisible();
        Browser.picture(page, "listeners-" + look);
        button(page, "Skip the event").click();
        page.locator("dialog .primary").click();
        assertThat(row).containsText("moved, which the listener has not confirmed yet");
        assertThat(http.get(cursor).number("sequence")).isEqualTo(2);

        row.getByRole(AriaRole.LINK).click();
        assertThat(page.getByLabel("Listeners").locator("tbody tr")).hasCount(2);
        button(page, "Delete the cursor").first().click();
        page.getByLabel("gone for good").check();
        page.locator("dialog .primary").click();
        assertThat(page.getByLabel("Listeners").locator("tbody tr")).hasCount(1);
    }

    @Test
    void saysWhyAndWhatToDoIfTheInstanceKnows() {
        var page = browser.open("", Look.LIGHT);
        answer(page, "**/explanation*", """
                {"kind":"lock","name":"x","answer":"billing-0 has held it for 3 minutes.",
                 "reasons":[{"code":"held","text":"billing-0 holds it.","remedy":"Wait, or break the lock."}]}""");
        answer(page, "**/v1/problems*", """
                {"problems":[{"code":"lock-held-long","severity":"warning","text":"A lock is held for long.",
                 "remedy":"Look at its holder.","about":{"kind":"lock","name":"x"}}]}""");

        page.reload();
        assertThat(page.locator(".problems")).containsText("Look at its holder.");
        page.navigate(page.url().replaceAll("#.*|$", "") + "#/locks/" + lock);
        assertThat(page.getByLabel("Why")).containsText("billing-0 has held it for 3 minutes.");
        assertThat(page.getByLabel("Why")).containsText("Wait, or break the lock.");
    }

    private static void answer(Page page, String path, String json) {
        page.route(path, route -> route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(json)));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "#/locks", "#/elections", "#/sessions", "#/jobs", "#/topics", "#/topics/synod.locks", "#/listeners"
    })
    void hasNoSeriousFaultForPeopleWhoCannotSeeOrUseNoMouse(String address) {
        var page = browser.open(address, Look.LIGHT);
        assertThat(page.locator("#connection")).hasText("Live");
        assertThat(page.locator("main table, main .empty").first()).isVisible();
        assertThat(Browser.seriousFaults(page)).as("light").isEmpty();

        button(page, "Use dark colours").click();
        assertThat(Browser.seriousFaults(page)).as("dark").isEmpty();

        page.setViewportSize(360, 740);
        assertThat(Browser.seriousFaults(page)).as("on a phone").isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void fitsTheWindow(Look look) {
        for (String address : List.of("", "#/locks", "#/locks/" + lock, "#/topics/synod.locks")) {
            var page = browser.open(address, look);
            assertThat(page.locator("main h2, main table").first()).isVisible();

            Browser.assertFits(page);
            Browser.picture(page, look + address.replaceAll("[#/?]+|-[0-9]+$", "-"));
        }
    }

    @Test
    void theKeyboardIsEnough() {
        var page = browser.open("#/locks", Look.LIGHT);
        assertThat(page.locator("tbody tr").first()).isVisible();

        page.getByLabel("Search locks").focus();
        page.keyboard().type(lock);
        assertThat(page.locator("tbody tr")).hasCount(1);
        page.keyboard().press("Tab");
        page.keyboard().press("Tab");
        page.keyboard().press("Enter");

        assertThat(page.getByRole(AriaRole.HEADING).first()).hasText(lock);
    }

    @Test
    void aLockIsNotTakenFromAHolderThatTheDialogDidNotName() {
        var next = http.session();
        hold(lock, next, "b");
        var page = askToBreak();
        http.delete("/v1/locks/" + lock + "/holds/a").is(204);
        assertThat(page.locator("dl")).containsText(next);

        page.locator("dialog .primary").click();

        assertThat(page.locator("dialog")).containsText("The lock was not broken");
        assertThat(page.locator("dialog p").first()).containsText(session);
        assertThat(http.get("/v1/locks/" + lock).json().path("holders")).hasSize(1);
    }

    @Test
    void aBreakThatArrivesLateSparesTheNextHolder() {
        hold(lock, http.session(), "b");
        var page = askToBreak();
        page.route("**/*reason=*", late -> {
            http.delete("/v1/locks/" + lock + "/holds/a").is(204);
            late.resume();
        });

        page.locator("dialog .primary").click();

        assertThat(page.locator("dialog")).containsText("The lock was not broken");
        assertThat(http.get("/v1/locks/" + lock).json().path("holders")).hasSize(1);
    }

    @Test
    void aLockCanBeBrokenBeforeAnUpgradeIsFinished() {
        var page = askToBreak();
        var refusal = new Route.FulfillOptions().setStatus(409).setBody("{\"type\":\"urn:synod:error:not-upgraded\"}");
        page.route("**/*fencingToken=*", early -> early.fulfill(refusal));

        page.locator("dialog .primary").click();

        assertThat(page.getByLabel("Now")).containsText("Nobody holds this lock.");
    }

    @Test
    void cancellingEndsTheCheckOfTheHolders() {
        var page = askToBreak();
        page.route("**/*consistency=linearizable", _ -> {});
        var check = page.waitForRequest("**/*consistency=linearizable", page.locator("dialog .primary")::click);

        button(page, "Cancel").click();

        page.waitForCondition(() -> check.failure() != null);
        assertThat(http.get("/v1/locks/" + lock).json().path("holders")).hasSize(1);
    }

    @Test
    void aDoubleClickConfirmsOnce() {
        var page = askToBreak();

        var requests = page.locator("dialog .primary").evaluate("""
                button => {
                  let count = 0;
                  window.fetch = () => new Promise(() => count++);
                  button.click();
                  button.click();
                  return count;
                }""");

        assertThat(requests).isEqualTo(1);
    }

    /** It would act on something else than what the page shows. */
    @Test
    void aDialogClosesIfThePageChanges() {
        var page = askToBreak();

        page.evaluate("location.hash = '#/locks/another'");

        assertThat(page.locator("dialog")).hasCount(0);
    }

    @Test
    void aHistoryGoesOnIfTheClusterHasDeletedTheEventsThatItHasRead() {
        var page = browser.open("#/locks/" + lock, Look.LIGHT);
        assertThat(page.locator(".events")).containsText(session + " got the lock");
        page.route(Pattern.compile("events\\?key=.*&after="), gone -> gone.fulfill(
                new Route.FulfillOptions().setStatus(410).setBody("{}")));

        http.delete("/v1/locks/" + lock + "/holds/a").is(204);

        assertThat(page.locator(".events")).containsText(session + " released the lock");
        assertThat(page.locator(".events li")).hasCount(2);
    }

    private Page askToBreak() {
        var page = browser.open("#/locks/" + lock, Look.LIGHT);
        button(page, "Operate").click();
        button(page, "Break the lock").click();
        page.getByLabel("Reason").pressSequentially("its holder hangs");
        return page;
    }

    @Test
    void warnsWhileTheInstanceIsSilent() {
        var page = browser.open("#/locks", Look.LIGHT);
        assertThat(page.locator("#connection")).hasText("Live");

        page.route("**/v1/cluster/changes*", unanswered -> {});
        assertThat(page.locator("#connection")).hasText("This instance does not answer");
        assertThat(page.getByText("may be out of date")).isVisible();

        page.unrouteAll();
        assertThat(page.locator("#notice")).isHidden();
    }

    @ParameterizedTest
    @ValueSource(strings = {"#/locks", "#/diagram"})
    void warnsWhileTheInstanceHasNoPresident(String address) {
        coordinator.stands(ClusterTest.standing(new NodeId(1), Role.FOLLOWING, Optional.empty()));
        var page = browser.open(address, Look.LIGHT);
        assertThat(page.getByText("may be out of date")).isVisible();
        assertThat(page.locator("#connection")).hasText("No president");

        coordinator.forget();
        assertThat(page.locator("#notice")).isHidden();
    }

    @Test
    void oneSlowAnswerDoesNotStopAList() {
        var page = browser.open("#/locks?search=" + lock, Look.LIGHT);
        assertThat(page.locator("tbody tr")).hasCount(1);
        page.clock().setFixedTime(0);
        page.route("**/v1/locks?*", route -> {
            page.clock().setFixedTime(30_000);
            route.resume();
        }, new Page.RouteOptions().setTimes(1));
        page.reload();
        assertThat(page.locator("tbody tr")).hasCount(1);

        hold(lock + ".next", session, "b");
        page.clock().setFixedTime(41_000);

        assertThat(page.locator("tbody tr")).hasCount(2);
    }

    @Test
    void numbersInEventsAreNotRounded() {
        var topic = Http.unique("orders");
        var data = "[9007199254740993,1e400,0.10000000000000000001]";
        var id = publish(topic, data);

        assertThat(browser.open("#/topics/" + topic, Look.LIGHT).locator(".data")).hasText(data);
        assertThat(browser.open("#/diagram?topic=" + topic + "&event=" + id, Look.LIGHT).locator("details pre"))
                .containsText("9007199254740993");
    }

    private String publish(String topic, String data) {
        var event = "{\"session\":\"%s\",\"type\":\"placed\",\"data\":%s}".formatted(session, data);
        return http.post("/v1/topics/" + topic + "/events", event).is(201).text("id");
    }

    @Test
    void aTopicIsNotDownloadedAgainForEachEvent() {
        var topic = Http.unique("orders");
        var data = '"' + "x".repeat(10_000) + '"';
        for (int i = 0; i < 50; i++) {
            publish(topic, data);
        }
        var page = browser.open("#/topics/" + topic, Look.LIGHT);
        assertThat(page.locator("tbody tr")).hasCount(50);

        var answer = page.waitForResponse("**/events?*", () -> publish(topic, data));

        assertThat(answer.body().length).isLessThan(30_000);
        assertThat(page.locator("tbody td").first()).hasText("51");
        assertThat(page.locator("tbody tr")).hasCount(50);

        http.delete("/v1/topics/" + topic).is(204);
        publish(topic, "7");
        assertThat(page.locator(".data")).hasText(new String[] {"7"});
    }

    /** After a restore, other events can have the sequences of those that the page shows. */
    @Test
    void aRestoredTopicLosesTheEventsThatAreGone() {
        var topic = Http.unique("orders");
        var restored = Http.unique("orders");
        List.of("1", "2").forEach(data -> publish(topic, data));
        List.of("7", "8", "9").forEach(data -> publish(restored, data));
        var page = browser.open("#/topics/" + topic, Look.LIGHT);
        assertThat(page.locator(".data")).hasCount(2);

        page.route("**/events?*", route -> route.resume(
                new Route.ResumeOptions().setUrl(route.request().url().replace(topic, restored))));
        publish(topic, "3");

        assertThat(page.locator(".data")).hasText(new String[] {"9", "8", "7"});
    }

    @Test
    void aPageThatCannotBeLoadedSaysSo() {
        var page = browser.open("#/locks", Look.LIGHT);
        page.route("**/jobs.js", Route::abort);

        page.locator("#pages").getByText("Jobs").click();

        assertThat(page.locator("main")).containsText("could not be loaded");
    }

    @Test
    void aLongNameFitsTheWindow() {
        var name = Http.unique("L".repeat(180));
        hold(name, session, "b");
        var page = browser.open("#/locks/" + name, Look.PHONE);
        assertThat(page.getByLabel("Why")).containsText(name);

        assertThat(page.evaluate("document.documentElement.scrollWidth - innerWidth")).isEqualTo(0);
    }

    @Test
    void thePageOfTheApiWorksBehindAProxyThatAddsAPrefix() {
        var page = browser.open("docs", Look.LIGHT);
        page.route(url -> true, route -> {
            var url = route.request().url();
            if (url.contains("/prefix/")) {
                route.resume(new Route.ResumeOptions().setUrl(url.replace("/prefix/", "/")));
            } else {
                route.abort();
            }
        });
        page.navigate(page.url().replace("/swagger-ui/", "/prefix/swagger-ui/"));

        page.locator(".opblock-get [data-path='/v1/locks']").click();
        button(page, "Try it out").click();
        button(page, "Execute").click();

        assertThat(page.locator(".live-responses-table .response .response-col_status")).hasText("200");
    }
}
