package dev.synod.server.rest;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.synod.server.rest.Browser.button;
import static dev.synod.server.rest.Browser.press;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.synod.server.rest.Browser.Look;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The space-time diagram, as people use it. */
@RestDoorTest
class DiagramInBrowserTest {

    @Autowired
    private Http http;

    private Browser browser;
    private String topic = "";
    private String placed = "";
    private String paid = "";

    /** An order is placed by one session and paid by another; a third does something else. */
    @BeforeEach
    void start() {
        browser = Browser.start(http.port());
        topic = Http.unique("orders");
        placed = publish(http.session(), "order.placed", "order-1", "");
        paid = publish(http.session(), "order.paid", "order-1", placed);
        publish(http.session(), "cart.opened", "cart-1", "");
    }

    @AfterEach
    void close() {
        browser.close();
    }

    private String publish(String session, String type, String key, String cause) {
        return http.post("/v1/topics/" + topic + "/events", event(session, type, key, cause))
                .is(201)
                .text("id");
    }

    private static String event(String session, String type, String key, String cause) {
        return """
                {"session":"%s","type":"%s","key":"%s","causes":[%s]}"""
                .formatted(session, type, key, cause.isEmpty() ? "" : "\"" + cause + "\"");
    }

    private Page open(String query, Look look) {
        var page = browser.open("#/diagram?topic=" + topic + query, look);
        assertThat(panel(page).getByRole(AriaRole.HEADING).first()).isVisible();
        return page;
    }

    private static Locator panel(Page page) {
        return page.getByLabel("Details");
    }

    @Test
    void anEventHasItsPastItsFutureAndAnAddress() {
        var page = open("", Look.LIGHT);
        assertThat(panel(page)).containsText("3 events of 3 processes");

        page.locator("canvas").focus();
        page.keyboard().press("ArrowLeft"); // chooses the newest
        assertThat(panel(page)).containsText("cart.opened");
        assertThat(panel(page)).containsText("Concurrent 2");

        page.navigate(page.url().replaceAll("#.*", "") + "#/diagram?topic=" + topic + "&event=" + paid);
        assertThat(panel(page).getByRole(AriaRole.HEADING).first()).containsText("order.paid");
        page.locator("canvas").focus();
        page.keyboard().press("ArrowUp"); // along the arrow
        assertThat(panel(page).getByRole(AriaRole.HEADING).first()).containsText("order.placed");
        assertThat(panel(page)).containsText("Happened after 1");
        assertThat(page).hasURL(Pattern.compile(".*event=" + placed.replace("@", "%40").replace(":", "%3A") + ".*"));
    }

    @Test
    void newEventsAppear() {
        var page = open("", Look.LIGHT);

        publish(http.session(), "mail.sent", "order-1", paid);

        assertThat(panel(page)).containsText("4 events of 4 processes");
    }

    @Test
    void aViewOfEarlierEventsStaysWithThemWhenTheOldestAreDropped() {
        var moved = open("", Look.LIGHT).evaluate("""
                async () => {
                  const main = document.querySelector('script[type=module]').src;
                  const [{DiagramView}, {History}, {Layout}] = await Promise.all(
                    ['view', 'history', 'layout'].map((name) => import(new URL(`diagram-${name}.js`, main))));
                  const events = Array.from({length: 300}, (_, at) => ({
                    id: `a:${at}`, topic: 't', type: 'x', position: at, publishedAt: '2027-01-01T00:00:00Z',
                    stamp: {process: 'a', lamport: at, vector: {a: at}}}));
                  const view = Object.assign(new DiagramView('', () => {}), {width: 800, height: 400});
                  const place = () => view.transform.applyX(64 * view.layout.history.numbers.get('a:100'));
                  view.show(new Layout(new History(events.slice(0, 250))));
                  view.choose(100, {isRevealed: true});
                  const before = place();
                  view.show(new Layout(new History(events.slice(50))));
                  return Math.abs(Math.round(place() - before));
                }""");

        assertThat(moved).isEqualTo(0);
    }

    @Test
    void aPatternIsFoundAndSteppedThrough() {
        var page = open("", Look.LIGHT);
        var find = page.getByLabel("Find events");

        find.pressSequentially("cart -> order.paid");
        assertThat(page.getByText("0 found")).isVisible();
        find.press("ControlOrMeta+a");
        find.pressSequentially("order.placed -> order.paid");
        assertThat(page.getByText("1 found")).isVisible();
        find.press("Enter");

        assertThat(panel(page)).containsText("Happened before 1");
        assertThat(page).hasURL(Pattern.compile(".*find=order.placed.*"));
    }

    @Test
    void findTakesKeysAndTabLeavesIt() {
        var page = open("", Look.LIGHT);

        page.getByLabel("Find events").click();
        page.keyboard().type("order-12");
        page.keyboard().press("Backspace");
        page.keyboard().press("Tab");

        assertThat(page.getByLabel("Find events")).hasValue("order-1");
        assertThat(page.getByText("2 found")).isVisible();
        assertThat(page.getByLabel("same key")).isFocused();
    }

    @Test
    void aTypedTopicIsShown() {
        var page = open("", Look.LIGHT);

        page.locator(".diagram-menu summary").press("Enter");
        page.getByLabel("Another topic").pressSequentially("synod.members");
        page.keyboard().press("Tab");
        page.keyboard().press("Enter");

        assertThat(page).hasURL(Pattern.compile("topic=" + topic + "&topic=synod.members"));
    }

    @Test
    void whatTheReaderOpenedOrClosedStaysSoWhenEventsArrive() {
        var noted = http.post("/v1/topics/" + topic + "/events", """
                {"session":"%s","type":"order.noted","data":{"cents":80}}""".formatted(http.session())).text("id");
        var page = open("&find=order&event=" + noted, Look.LIGHT);
        for (String part : List.of("Data", "Found", "Happened before", "Concurrent")) {
            summary(page, part).press("Enter");
        }

        publish(http.session(), "order.sent", "order-1", paid);

        assertThat(summary(page, "Concurrent")).hasText("Concurrent 4");
        assertThat(panel(page).locator("details[open] > summary"))
                .hasText(new String[] {"Data", "Happened after 0", "Concurrent 4"});
        assertThat(summary(page, "Concurrent")).isFocused();
    }

    private static Locator summary(Page page, String text) {
        return panel(page).locator("summary").filter(new Locator.FilterOptions().setHasText(text));
    }

    @ParameterizedTest
    @CsvSource({
        "order.paid || cart, order.paid order-1 concurrent with cart.opened cart-1",
        "placed -> paid || cart, order.placed order-1 → order.paid order-1 concurrent with cart.opened cart-1",
        "cart -> !order.paid, 'cart.opened cart-1, and no order.paid after it'"
    })
    void aMatchSaysHowItsEventsRelate(String search, String match) {
        var page = open("", Look.LIGHT);

        page.getByLabel("Find events").pressSequentially(search);

        assertThat(page.locator(".diagram-matches li")).hasText(new String[] {match});
    }

    @ParameterizedTest
    @CsvSource({"key=order-8, Nothing found for A and B", "key=order-1, Nothing found for B"})
    void aStretchWithoutEventsIsNotCompared(String first, String heading) {
        var page = open("", Look.LIGHT);

        press(page, "Compare two stretches");
        page.keyboard().type(first);
        page.keyboard().press("Tab");
        page.keyboard().type("key=order-9");
        page.keyboard().press("Enter");

        assertThat(panel(page).getByRole(AriaRole.HEADING)).hasText(heading);
    }

    @Test
    void onlyTheseDrawsNothingIfNothingIsFound() {
        var page = open("", Look.LIGHT);

        page.getByLabel("Find events").pressSequentially("refund");
        page.getByLabel("only these").press("Space");

        assertThat(panel(page).getByRole(AriaRole.HEADING).first()).hasText("0 events of 0 processes");
    }

    @Test
    void concurrentEventsOfDifferentTimesHaveEachItsOwn() throws IOException {
        var page = open("", Look.LIGHT);
        topic = Http.unique("orders");
        var first = timeOf(publish(http.session(), "order.placed", "order-1", ""));
        page.waitForCondition(() -> !Instant.now().toString().contains(first));
        var second = timeOf(publish(http.session(), "cart.opened", "cart-1", ""));

        var shown = open("", Look.LIGHT);

        assertThat(text(shown.waitForDownload(() -> press(shown, "Save as SVG"))))
                .containsPattern(first + "[.0-9]* UTC")
                .containsPattern(second + "[.0-9]* UTC");
    }

    private String timeOf(String event) {
        return http.get("/v1/events/" + event).text("publishedAt").substring(11, 19);
    }

    @Test
    void twoStretchesAreComparedByWhatHappenedBeforeWhat() {
        publish(http.session(), "order.placed", "order-2", "");
        publish(http.session(), "order.paid", "order-2", ""); // nothing says that it was placed before

        var page = open("&a=key:order-1&b=key:order-2", Look.LIGHT);

        assertThat(page.locator("canvas")).hasCount(2);
        assertThat(panel(page)).containsText("1 difference");
        assertThat(panel(page)).containsText("order.placed before order.paid in A, concurrent in B");
    }

    @Test
    void aStretchIsSelectedWithShift() {
        var page = open("", Look.LIGHT);
        var box = page.locator("canvas").boundingBox();

        page.keyboard().down("Shift");
        page.mouse().move(box.x + 160, box.y + 300);
        page.mouse().down();
        page.mouse().move(box.x + box.width - 5, box.y + 300);
        page.mouse().up();

        assertThat(page.getByLabel("Stretch A")).hasValue(Pattern.compile("\\d+\\.\\.\\d+"));
    }

    @Test
    void isSavedAsSvgAndForShiViz() throws IOException {
        var page = open("", Look.LIGHT);

        assertThat(text(page.waitForDownload(() -> button(page, "Save as SVG").click())))
                .startsWith("<svg")
                .contains(">order.paid</text>");
        assertThat(text(page.waitForDownload(() -> button(page, "Save for ShiViz").click())))
                .contains(topic + "/2 order.paid order-1\n");
    }

    private static String text(Download download) throws IOException {
        return Files.readString(download.path());
    }

    @ParameterizedTest
    @EnumSource(Look.class)
    void fitsTheWindowAndHasNoSeriousFault(Look look) {
        var page = open("&event=" + paid, look);
        assertThat(panel(page)).containsText("order.paid");

        assertThat(page.evaluate("document.documentElement.scrollWidth - innerWidth")).isEqualTo(0);
        assertThat(Browser.seriousFaults(page)).isEqualTo(List.of());
        Browser.picture(page, look + "-diagram");
    }

    @Test
    void anEventHasItsCausesAlsoIfOnlyMatchesAreDrawn() {
        var page = open("&show=found&find=order.paid&event=" + paid, Look.LIGHT);

        assertThat(panel(page)).containsText("Happened before 1");
        assertThat(panel(page)).containsText("among the 3 loaded events");

        panel(page).locator(".is-before button").click();
        assertThat(panel(page).locator(".diagram-chosen")).containsText("order.placed");
        assertThat(page.getByLabel("only these")).not().isChecked();
    }

    @Test
    void aSearchSaysThatOlderEventsAreNotLoaded() {
        var session = http.session();
        var many = String.join(",", Collections.nCopies(500, event(session, "tick", "k", "")));
        for (int batch = 0; batch < 5; batch++) {
            http.post("/v1/topics/" + topic + "/events", "[" + many + "]").is(201);
        }

        var page = open("&find=order.paid", Look.LIGHT);

        assertThat(page.locator(".diagram-found")).containsText("0 found in the newest 2,000 events");
    }
}
