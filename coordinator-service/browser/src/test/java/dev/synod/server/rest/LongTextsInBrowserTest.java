package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.confirm;
import static dev.synod.server.rest.Browser.press;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.server.rest.Browser.Look;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Whatever a user may write has 200 characters without a space, and each page must still fit the window. */
@RestDoorTest
class LongTextsInBrowserTest {

    private final String tag = Http.unique("long");
    private final String text = (tag + "W".repeat(200)).substring(0, 200);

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

    private String session() {
        var body = "{\"process\":\"%1$s\",\"ttl\":\"5m\",\"metadata\":{\"%1$s\":\"%1$s\"}}".formatted(text);
        return http.post("/v1/sessions", body).is(201).text("id");
    }

    /** Returns the id of the newest event. */
    private String useEverything(String session) {
        var own = "{\"session\":\"" + session + "\",";
        http.put("/v1/locks/" + text + "/holds/" + text, own + "\"queue\":true}").is(200);
        http.put("/v1/elections/" + text + "/candidates/" + text,
                own + "\"value\":\"" + text + "\"}").is(200);
        http.put("/v1/topics/" + text + "/consumers/" + text, "{\"sequence\":0}").is(200);
        return http.post("/v1/topics/" + text + "/events",
                own + "\"type\":\"%1$s\",\"key\":\"%1$s\",\"data\":\"%1$s\"}".formatted(text)).is(201).text("id");
    }

    @Test
    void eachPageFits() {
        var holder = session();
        var waiter = session();
        var event = useEverything(holder);
        http.put("/v1/locks/" + text + "/holds/next", "{\"session\":\"" + waiter + "\",\"queue\":true}").is(200);
        http.post("/v1/topics/" + text + "/events", "{\"session\":\"%s\",\"type\":\"%s\",\"causes\":[\"%s\"]}"
                .formatted(waiter, text, event)).is(201);
        var run = "/v1/jobs/" + text + "/runs/2026-01-01T00:00:00Z";
        long token = http.put(run, "{\"session\":\"" + holder + "\"}").is(200).number("fencingToken");
        http.post(run + "/outcome", "{\"fencingToken\":%d,\"outcome\":\"failed\",\"detail\":\"%s\"}"
                .formatted(token, text)).is(200);
        http.put("/v1/jobs/" + text + "/pause", "{\"reason\":\"" + text + "\"}").is(200);
        var addresses = new ArrayList<>(List.of("", "listeners?search=" + tag, "sessions/" + waiter));
        List.of("locks", "elections", "sessions", "jobs", "topics").forEach(kind -> {
            addresses.add(kind + "?search=" + tag);
            addresses.add(kind + "/" + (kind.equals("sessions") ? holder : text));
        });
        addresses.add("diagram?find=" + tag + "&topic=" + text + "&event=" + event);

        for (String address : addresses) {
            var page = browser.open("#/" + address, Look.LIGHT);
            assertThat(page.locator("main :is(td, li, dd)").getByText(text).first()).isVisible();
            if (address.startsWith("diagram")) {
                page.getByText("Data").press("Enter");
                page.locator(".diagram-menu summary").press("Enter");
            } else if (address.contains("/") && !address.startsWith("topics")) {
                assertThat(page.locator(".events")).isVisible();
            }
            for (int width : List.of(1280, 730, 390)) {
                page.setViewportSize(width, 800);
                page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))");
                Browser.assertFits(page);
            }
            page.close();
        }
    }

    @Test
    void aLongReasonDoesNotBreakShortNames() {
        var job = tag + ".settlement";
        var run = "/v1/jobs/" + job + "/runs/2026-01-01T00:00:00Z";
        http.put(run, "{\"session\":\"" + http.session() + "\"}").is(200);
        var page = browser.open("#/jobs/" + job, Look.PHONE);
        press(page, "Operate");
        press(page, "Pause the job");
        Browser.assertFits(page);
        confirm(page, "https://tickets.example/" + "x".repeat(200));

        var list = browser.open("#/jobs?search=" + job, Look.LIGHT);

        assertThat(list.locator("tbody")).containsText("tickets.example");
        assertThat(list.locator("tbody a").evaluateAll("names => names.map(name => name.getClientRects().length)"))
                .as("the lines of each name")
                .isEqualTo(List.of(1, 1));
        Browser.assertFits(list);
    }
}
