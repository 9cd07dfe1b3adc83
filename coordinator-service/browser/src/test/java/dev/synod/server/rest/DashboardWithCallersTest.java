package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.confirm;
import static dev.synod.server.rest.Browser.press;
import static dev.synod.server.rest.CallersUnderTest.bearer;
import static dev.synod.server.rest.CallersUnderTest.json;
import static dev.synod.server.rest.CallersUnderTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.synod.server.rest.Browser.Look;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The dashboard of an instance that knows its callers: each user sees and does what the token allows. */
@RestDoorTest
class DashboardWithCallersTest {

    private static final String OPERATOR = "operator-secret";

    @Autowired
    private Http http;

    private Browser browser;

    @DynamicPropertySource
    static void callers(DynamicPropertyRegistry registry) {
        var file = CallersUnderTest.file(
                bearer("operator", OPERATOR, "*:*:*"),
                bearer("locks", "locks-secret", "locks:*:*"),
                bearer("jobs", "jobs-secret", "jobs:read:nightly"),
                bearer("team", "team-secret", "cluster:read:*,locks:read:team.*"));
        registry.add("synod.security.callers", file::toString);
    }

    @BeforeEach
    void start() {
        browser = Browser.start(http.port());
        hold("team.a");
        hold("other.b");
    }

    @AfterEach
    void close() {
        browser.close();
    }

    private void hold(String lock) {
        http.send(with(OPERATOR, json(http.to("/v1/locks/" + lock + "/holds/h"), "PUT", "{\"ttl\":\"5m\"}"))).is(200);
    }

    private static void signIn(Page page, String token) {
        page.getByLabel("Token").pressSequentially(token);
        page.locator("dialog .primary").click();
    }

    @Test
    void asksForATokenAndKeepsItOutOfAddresses() {
        var page = browser.open("#/locks", Look.LIGHT);
        assertThat(page.locator("table")).hasCount(0);

        signIn(page, OPERATOR);

        assertThat(page.locator("tbody")).containsText("other.b");
        assertThat(page.url()).doesNotContain(OPERATOR);
        page.reload();
        assertThat(page.locator("tbody")).containsText("other.b");
    }

    @Test
    void refusesAnUnknownToken() {
        var page = browser.open("#/locks", Look.LIGHT);
        signIn(page, "mistyped");

        assertThat(page.locator("dialog")).containsText("These credentials are unknown.");
    }

    @Test
    void showsOnlyNamesThatTheTokenAllows() {
        var page = browser.open("#/locks", Look.LIGHT);
        signIn(page, "team-secret");
        page.getByLabel("Show only names that begin with").pressSequentially("team.");
        page.locator("main form button").click();

        assertThat(page.locator("tbody")).containsText("team.a");
        assertThat(page.locator("main")).not().containsText("other.b");
    }

    @Test
    void refreshesWithoutTheRightToTheStream() {
        var page = openWithoutStream("#/locks");
        assertThat(page.locator("tbody")).containsText("team.a");

        hold("later.c");
        page.clock().runFor(10_000);

        assertThat(page.locator("tbody")).containsText("later.c");
    }

    @Test
    void showsTheResultOfAnOperationWithoutTheRightToTheStream() {
        hold("stuck.d");
        var page = openWithoutStream("#/locks/stuck.d");

        page.locator(".operations button").click();
        page.getByLabel("Reason").pressSequentially("its holder hangs");
        page.locator("dialog .primary").click();

        assertThat(page.getByLabel("Now")).containsText("Nobody holds this lock.");
    }

    private Page openWithoutStream(String address) {
        var page = browser.open(address, Look.LIGHT);
        page.clock().install();
        signIn(page, "locks-secret");
        page.reload();
        assertThat(page.locator("#connection")).hasText("Not live");
        return page;
    }

    @Test
    void aReasonIsKeptIfTheOperatorHasTheApplicationsToken() {
        var opening = json(http.to("/v1/sessions"), "POST", "{\"process\":\"billing\",\"ttl\":\"5m\"}");
        var session = http.send(with(OPERATOR, opening)).is(201).text("id");
        var page = browser.open("#/sessions/" + session, Look.LIGHT);
        signIn(page, OPERATOR);

        press(page, "End the session");
        confirm(page, "it hangs");

        assertThat(page.locator(".events")).containsText(session + " was ended by operator: it hangs");
    }

    @Test
    void aReaderOfJobsCannotRunOne() {
        http.send(with(OPERATOR, json(http.to("/v1/jobs/nightly/runs/2026-01-01T00:00:00Z"), "PUT", """
                {"open":{"process":"billing","ttl":"5m","key":"the-key-of-billing"}}"""))).is(200);
        var page = browser.open("#/jobs/nightly", Look.LIGHT);
        signIn(page, "jobs-secret");

        press(page, "Run now");
        page.keyboard().type("why not");
        page.keyboard().press("Enter");

        assertThat(page.locator("dialog [role=alert]")).containsText("jobs:run");
        assertThat(http.send(with(OPERATOR, http.to("/v1/jobs/nightly").GET())).number("waiting")).isZero();
    }

    @Test
    void refusesATokenThatCannotBeSent() {
        var page = browser.open("#/locks", Look.LIGHT);
        signIn(page, "abc…");

        assertThat(page.locator("dialog")).containsText("Copy it again");
    }

    @Test
    void forgetsTheClusterAfterSigningOut() {
        var page = browser.open("", Look.LIGHT);
        signIn(page, OPERATOR);
        assertThat(page.locator("h1")).containsText("Node 1 works alone");

        page.getByText("Sign out").click();

        assertThat(page.locator("h1")).hasText("Overview");
        assertThat(page.locator("#notice")).containsText("may be out of date");
    }
}
